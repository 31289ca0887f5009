/*
 * A guest without an operating system, because an emulated Linux needs a minute to boot on a stock host.
 *
 * It behaves like ../recorder.c: it writes a numbered record, flushes the disk, and then reports the record on the
 * network. A second writable disk gets each record too.
 * GRUB starts it as a Multiboot kernel. It relies on the device layout of QEMU and SeaBIOS.
 */
#include <stdint.h>

enum { SECTOR = 512, FIRST_SECTOR = (16 << 20) / SECTOR, MAX_RECORDS = (112 << 20) / SECTOR };
enum { FILLER_START = 16 << 20, FILLER_END = 48 << 20, PAGE = 4096 };
enum { PCI_ADDRESS = 0xcf8, PCI_DATA = 0xcfc, PCI_COMMAND = 4, PCI_BAR4 = 0x20, MEMORY_AND_DMA = 6 };
enum { PM_STATUS = 0x600, PM_ENABLE = 0x602, PM_CONTROL = 0x604, POWER_BUTTON = 0x100, POWER_OFF = 0x2000 };
enum { VIRTIO_NET = 0x10411af4, VIRTIO_BLOCK = 0x10421af4, NOTIFY_OFFSET = 0x3000, QUEUE_SIZE = 4 };
enum { DRIVER_FOUND = 3, DRIVER_OK = 4, FEATURES_OK = 8, HAS_NEXT = 1, DEVICE_WRITES = 2 };
enum { READ = 0, WRITE = 1, FLUSH = 4, READ_ONLY_FEATURE = 1 << 5, FLUSH_FEATURE = 1 << 9 };

/* The entry point enables only the timer interrupt, which the BIOS has set to vector 8 and 55 ms. */
__asm__(
    ".text; .align 4; .long 0x1badb002, 0, -0x1badb002\n"
    ".globl _start; _start: lgdt gdt_pointer; ljmp $8, $1f\n"
    "1: mov $0x400000, %esp\n"
    "  mov $timer, %eax; mov %ax, gate; shr $16, %eax; mov %ax, gate + 6; lidt idt_pointer\n"
    "  mov $0xfe, %al; out %al, $0x21; sti; call main\n"
    "timer: push %eax; mov $0x20, %al; out %al, $0x20; pop %eax; iret\n"
    ".data; gdt: .quad 0, 0x00cf9b000000ffff; gdt_pointer: .word 15; .long gdt\n"
    "idt: .skip 64; gate: .word 0, 8, 0x8e00, 0; idt_pointer: .word 71; .long idt; .text");

struct configuration {
  uint32_t offered_select, offered, feature_select, features;
  uint16_t vector, queues;
  uint8_t status, generation;
  uint16_t queue_select, queue_size, queue_vector, queue_enable, notify_index;
  uint32_t descriptors[2], available[2], used[2];
};

struct descriptor {
  void *address;
  uint32_t address_high, length;
  uint16_t flags, next;
};

static struct queue {
  _Alignas(16) struct descriptor descriptors[QUEUE_SIZE];
  _Alignas(4) volatile struct { uint16_t flags, index, ring[4 * QUEUE_SIZE + 1]; } available, used;
  volatile uint16_t *notify;
  uint16_t number;
} disks[2], network;

static struct {
  uint8_t virtio_header[12], to[6], from[6], type[2];
  char record[SECTOR];
} frame = {.to = {255, 255, 255, 255, 255, 255}, .from = {2, 0, 0, 0, 2, 1}, .type = {0x88, 0xb5}};

static void out16(uint16_t port, uint16_t value) { __asm__ volatile("out %0, %1" ::"a"(value), "d"(port)); }

static uint16_t in16(uint16_t port) {
  uint16_t value;
  __asm__ volatile("in %1, %0" : "=a"(value) : "d"(port));
  return value;
}

static uint32_t pci_read(int bus, int offset) {
  __asm__ volatile("out %0, %w1" ::"a"(1u << 31 | bus << 16 | offset), "d"(PCI_ADDRESS));
  uint32_t value;
  __asm__ volatile("in %w1, %0" : "=a"(value) : "d"(PCI_DATA));
  return value;
}

static void await_tick(void) {
  __asm__ volatile("hlt" ::: "memory");
  if (in16(PM_STATUS) & POWER_BUTTON) out16(PM_CONTROL, POWER_OFF);
}

/* Uses the first writable device of this type from this PCI bus on. Returns its bus, or 0 if there is none. */
static int open_queue(struct queue *queue, int bus, uint32_t type, uint16_t number, uint32_t features) {
  while (pci_read(bus, 0) != type)
    if (++bus > 255) return 0;
  out16(PCI_DATA, pci_read(bus, PCI_COMMAND) | MEMORY_AND_DMA);
  uint32_t base = pci_read(bus, PCI_BAR4) & ~15;
  volatile struct configuration *device = (void *)base;
  device->status = 0;
  device->status = DRIVER_FOUND;
  device->offered_select = 0;
  if (type == VIRTIO_BLOCK && device->offered & READ_ONLY_FEATURE) return open_queue(queue, bus + 1, type, number, features);
  device->feature_select = 0;
  device->features = features;
  device->feature_select = 1;
  device->features = 1; /* virtio 1.0 */
  device->status |= FEATURES_OK;
  device->queue_select = queue->number = number;
  device->queue_size = QUEUE_SIZE;
  device->descriptors[0] = (uint32_t)queue->descriptors;
  device->available[0] = (uint32_t)&queue->available;
  device->used[0] = (uint32_t)&queue->used;
  device->queue_enable = 1;
  device->status |= DRIVER_OK;
  queue->notify = (void *)(base + NOTIFY_OFFSET + 4 * device->notify_index);
  return bus;
}

/* Submits the request that starts at the first descriptor, and waits for its completion. */
static void submit(struct queue *queue) {
  __sync_synchronize();
  queue->available.index++;
  *queue->notify = queue->number;
  do await_tick();
  while (queue->used.index != queue->available.index);
  __sync_synchronize();
}

/* Returns whether the request has succeeded. */
static int disk_request(struct queue *disk, uint32_t type, uint32_t number) {
  uint32_t header[4] = {type, 0, type == FLUSH ? 0 : FIRST_SECTOR + number, 0};
  uint8_t error = 1;
  disk->descriptors[0] = (struct descriptor){header, 0, sizeof header, HAS_NEXT, type == FLUSH ? 2 : 1};
  disk->descriptors[1] = (struct descriptor){frame.record, 0, SECTOR, HAS_NEXT | (type == READ ? DEVICE_WRITES : 0), 2};
  disk->descriptors[2] = (struct descriptor){&error, 0, 1, DEVICE_WRITES, 0};
  submit(disk);
  return !error;
}

static uint32_t last_number(void) {
  uint32_t used = 0, unused = MAX_RECORDS;
  while (unused - used > 1) {
    uint32_t middle = (used + unused) / 2;
    if (!disk_request(disks, READ, middle)) continue;
    if (frame.record[0]) used = middle;
    else unused = middle;
  }
  return used;
}

static char *append(char *text, uint32_t number, char separator) {
  for (uint32_t unit = 1000000000; unit; unit /= 10) *text++ = '0' + number / unit % 10;
  *text = separator;
  return text + 1;
}

int main(void) {
  out16(PM_ENABLE, POWER_BUTTON);
  int bus = open_queue(&disks[0], 0, VIRTIO_BLOCK, 0, FLUSH_FEATURE);
  int disk_count = open_queue(&disks[1], bus + 1, VIRTIO_BLOCK, 0, FLUSH_FEATURE) ? 2 : 1;
  open_queue(&network, 0, VIRTIO_NET, 1, 0);
  network.descriptors[0] = (struct descriptor){&frame, 0, sizeof frame, 0, 0};
  uint32_t boot = __builtin_ia32_rdtsc(), filler = FILLER_START;
  for (uint32_t number = last_number() + 1; number < MAX_RECORDS; number++) {
    __builtin_memcpy(frame.record, "rec web ", 8);
    append(append(frame.record + 8, boot, ' '), number, '\n');
    for (struct queue *disk = disks; disk < disks + disk_count; disk++)
      while (!disk_request(disk, WRITE, number) || !disk_request(disk, FLUSH, 0)) continue;
    submit(&network);
    /* Empty memory would migrate too quickly for a fault to hit the migration. */
    for (int i = 0; i < 64 && filler < FILLER_END; i++, filler += PAGE) *(volatile char *)filler = 1;
    await_tick();
  }
  for (;;) await_tick();
}
