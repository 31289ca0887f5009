import tempfile
import unittest
from pathlib import Path

from vm.stack.faulty_disk import CACHE_WRITES, FaultyDisk


class FaultyDiskTest(unittest.TestCase):
    def setUp(self) -> None:
        self.file = Path(self.enterContext(tempfile.TemporaryDirectory())) / "disk.raw"
        self.file.write_bytes(b"........")
        self.disk = FaultyDisk(self.file)

    def test_only_flushed_writes_are_durable(self) -> None:
        self.disk.write(0, b"aaaa")
        self.disk.write(1, b".")
        self.disk.flush()
        self.disk.write(3, b"bbb")
        self.assertEqual(b"a.aa....", self.file.read_bytes())

    def test_reads_return_the_newest_cached_data(self) -> None:
        self.disk.write(0, b"aaaa")
        self.disk.write(3, b"bb")
        self.disk.write(6, b"cc")
        self.assertEqual(b"abb.c", self.disk.read(2, 5))

    def test_a_full_cache_is_written_back(self) -> None:
        for _ in range(CACHE_WRITES):
            self.disk.write(0, b"a")
        self.disk.write(1, b"b")
        self.assertEqual(b"a.......", self.file.read_bytes())
