/*
 * An HVM guest without an operating system, and therefore without Xen drivers. It runs in real
 * mode, and uses only the devices that QEMU emulates.
 *
 * Like recorder.c, it writes each record to two disks, flushes both, and then broadcasts the
 * record. It also broadcasts "cd LABEL", or "cd none" if it cannot read a CD.
 * stack/xen_hvm.py builds it.
 */
#include <stdint.h>

#define SECTOR 512
#define RECORDS 2048 /* the sector of record 0 */
#define MAX_RECORDS 14336
#define DISKS 0x1f0 /* the IDE channels */
#define CD 0x170
#define ACPI 0xb000

enum { DATA, FEATURES, COUNT, LBA_LOW, LBA_MIDDLE, LBA_HIGH, DRIVE, COMMAND, STATUS = COMMAND, CONTROL = 0x206 };
enum { ERROR = 0x21, DATA_REQUEST = 0x08, BUSY = 0x80 };
enum { READ = 0x20, WRITE = 0x30, PACKET = 0xa0, FLUSH = 0xe7 };

/* The boot sector loads the next 15 sectors. */
__asm__(
    "  .globl _start\n"
    "_start:\n"
    "  xor %eax, %eax\n"
    "  mov %ax, %ds\n"
    "  mov %ax, %es\n"
    "  mov %ax, %ss\n"
    "  mov $0x7c00, %esp\n"
    "  mov $0x42, %ah\n"
    "  mov $1f, %si\n"
    "  int $0x13\n"
    "  cld\n"
    "  calll record_forever\n"
    "1: .word 16, 15, 0x7e00, 0, 1, 0, 0, 0\n"
    "  .org 510\n"
    "  .word 0xaa55\n");

static char buffer[2048];
static char frame[64] = "\xff\xff\xff\xff\xff\xff\x02\x68\x61\x00\x00\x01\x88\xb5";
static uint16_t card;
static unsigned sent;

static void out8(uint16_t port, uint8_t value) { __asm__ volatile("out %0, %1" ::"a"(value), "d"(port)); }
static void out16(uint16_t port, uint16_t value) { __asm__ volatile("out %0, %1" ::"a"(value), "d"(port)); }
static void out32(uint16_t port, uint32_t value) { __asm__ volatile("out %0, %1" ::"a"(value), "d"(port) : "memory"); }

static uint8_t in8(uint16_t port) {
  uint8_t value;
  __asm__ volatile("in %1, %0" : "=a"(value) : "d"(port));
  return value;
}

static uint32_t in32(uint16_t port) {
  uint32_t value;
  __asm__ volatile("in %1, %0" : "=a"(value) : "d"(port));
  return value;
}

static void put_data(uint16_t channel, const void *from, unsigned bytes) {
  unsigned words = bytes / 2;
  __asm__ volatile("rep outsw" : "+S"(from), "+c"(words) : "d"(channel) : "memory");
}

static void get_data(uint16_t channel, void *to, unsigned bytes) {
  unsigned words = bytes / 2;
  __asm__ volatile("rep insw" : "+D"(to), "+c"(words) : "d"(channel) : "memory");
}

/* Sleeps for about half a second, and powers off if the button was pressed. */
static void pause(void) {
  for (int tick = 0; tick < 9; tick++) __asm__ volatile("sti; hlt");
  if (in8(ACPI + 1) & 1) out16(ACPI + 4, 0x2000);
}

static uint8_t await_status(uint16_t channel) {
  uint8_t status;
  while ((status = in8(channel + STATUS)) & BUSY) __asm__ volatile("sti; hlt");
  return status;
}

static int wants_data(uint16_t channel) { return (await_status(channel) & (ERROR | DATA_REQUEST)) == DATA_REQUEST; }

static int start_transfer(int disk, uint8_t command, unsigned number) {
  out8(DISKS + DRIVE, 0xe0 | disk << 4);
  out8(DISKS + COUNT, 1);
  out8(DISKS + LBA_LOW, RECORDS + number);
  out8(DISKS + LBA_MIDDLE, (RECORDS + number) >> 8);
  out8(DISKS + LBA_HIGH, 0);
  out8(DISKS + COMMAND, command);
  return wants_data(DISKS);
}

static int store(int disk, unsigned number) {
  if (!start_transfer(disk, WRITE, number)) return 0;
  put_data(DISKS, buffer, SECTOR);
  if (await_status(DISKS) & ERROR) return 0;
  out8(DISKS + COMMAND, FLUSH);
  return !(await_status(DISKS) & ERROR);
}

/* A binary search on the second disk, which gets each record last. */
static unsigned first_missing(void) {
  unsigned low = 1, high = MAX_RECORDS;
  while (low < high) {
    unsigned middle = (low + high) / 2;
    while (!start_transfer(1, READ, middle)) pause();
    get_data(DISKS, buffer, SECTOR);
    if (buffer[0]) low = middle + 1;
    else high = middle;
  }
  return low;
}

static int ask_cd(const uint8_t packet[12], unsigned bytes) {
  out8(CD + DRIVE, 0xa0);
  out8(CD + FEATURES, 0);
  out8(CD + LBA_MIDDLE, bytes);
  out8(CD + LBA_HIGH, bytes >> 8);
  out8(CD + COMMAND, PACKET);
  if (!wants_data(CD)) return 0;
  put_data(CD, packet, 12);
  if (!wants_data(CD)) return 0;
  get_data(CD, buffer, bytes);
  return !(await_status(CD) & ERROR);
}

static const char *cd_label(void) {
  static const uint8_t read_volume_descriptor[12] = {0x28, [5] = 16, [8] = 1};
  static const uint8_t request_sense[12] = {0x03, [4] = 18};
  if (!ask_cd(read_volume_descriptor, 2048)) {
    ask_cd(request_sense, 18); /* acknowledges a change of the medium */
    return "none";
  }
  buffer[40 + 32] = 0;
  return buffer + 40;
}

/* Xen puts the RTL8139 into PCI slot 4. */
static void start_card(void) {
  out32(0xcf8, 0x80002004);
  out8(0xcfc, 5);
  out32(0xcf8, 0x80002010);
  card = in32(0xcfc) & 0xff00;
  out8(card + 0x37, 4);
}

static char *append(char *to, const char *text) {
  while ((*to = *text++)) to++;
  return to;
}

static char *append_number(char *to, uint32_t number, unsigned base) {
  if (number >= base) to = append_number(to, number / base, base);
  *to = "0123456789abcdef"[number % base];
  return to + 1;
}

static void broadcast(const char *prefix, const char *text) {
  append(append(append(frame + 14, prefix), text), "\n");
  unsigned descriptor = sent++ % 4 * 4;
  out32(card + 0x20 + descriptor, (uintptr_t)frame);
  out32(card + 0x10 + descriptor, sizeof frame);
}

void record_forever(void) {
  uint32_t boot;
  __asm__ volatile("rdtsc" : "=a"(boot) : : "edx");
  out16(ACPI + 2, 0x100);
  out8(DISKS + CONTROL, 0); /* The disks' interrupt ends a wait. */
  out8(CD + CONTROL, 0);
  start_card();
  for (unsigned number = first_missing(); number < MAX_RECORDS; pause()) {
    for (int i = 0; i < SECTOR; i++) buffer[i] = 0;
    char *end = append_number(append(buffer, "rec web "), boot, 16);
    append(append_number(append(end, " "), number, 10), "\n");
    if (store(0, number) && store(1, number)) {
      broadcast("", buffer);
      if (number++ % 4 == 0) broadcast("cd ", cd_label());
    }
  }
  for (;;) pause();
}
