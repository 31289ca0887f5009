import socket
import unittest

from vm.stack.lost_interrupts import NOTIFICATION, repeat_unread


class LostInterruptsTest(unittest.TestCase):
    def test_only_an_unread_notification_is_repeated(self) -> None:
        daemon, kernel = map(self.enterContext, socket.socketpair())
        kernel.setblocking(False)
        daemon.send(NOTIFICATION)
        repeat_unread(daemon)
        self.assertEqual(kernel.recv(100), NOTIFICATION * 2)
        repeat_unread(daemon)
        self.assertRaises(BlockingIOError, kernel.recv, 100)
