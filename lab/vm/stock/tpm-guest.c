/*
 * The only program of the UEFI guest. It seals a random secret to PCR 7, and stores it in a UEFI variable too.
 * It prints "ready" on its console, and answers "report" and "renew" with one line. The power button shuts it down.
 */
#include <fcntl.h>
#include <poll.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <linux/fs.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/random.h>
#include <sys/reboot.h>
#include <sys/syscall.h>
#include <unistd.h>

#define VARIABLE "/efi/secret-0b9f6c1e-5a52-4c0e-9d57-000000000001"
#define SECURE_BOOT "/efi/SecureBoot-8be4df61-93ca-11d2-aa0d-00e098032b8c"
/* Parts of commands, as in part 3 of the TPM 2.0 specification. */
#define OWNER "40000001"
#define SEALED "81000009"
#define EMPTY_PASSWORD "00000009 40000009 0000 00 0000"
#define SECRET_BYTES 8

static int tpm;
static char response[2 * 4096 + 1]; /* in hex, without its header */

static const char *hex(const uint8_t *bytes, int count, char *text) {
  text[0] = 0;
  for (int i = 0; i < count; i++) sprintf(text + 2 * i, "%02x", bytes[i]);
  return text;
}

/* Sends a command whose body is in hex, and returns the response code. */
static uint32_t send_command(int sessions, int code, const char *body) {
  uint8_t bytes[4096] = {0x80, sessions ? 2 : 1, [8] = code >> 8, code};
  int length = 10, used;
  while (sscanf(body, " %2hhx%n", &bytes[length], &used) == 1) body += used, length++;
  bytes[4] = length >> 8, bytes[5] = length;
  if (write(tpm, bytes, length) != length || (length = read(tpm, bytes, sizeof bytes)) < 10) return -1;
  hex(bytes + 10, length - 10, response);
  return bytes[8] << 8 | bytes[9];
}

#define COMMAND(sessions, code, ...) \
  ({ char body[512]; snprintf(body, sizeof body, __VA_ARGS__); send_command(sessions, code, body); })

/* The policy needs PCR 7 and the empty password. A password makes the object subject to the lockout. */
static void start_policy(char session[9]) {
  COMMAND(0, 0x176, "40000007 40000007 0010 %032d 0000 01 0010 000b", 0); /* StartAuthSession */
  sprintf(session, "%.8s", response);
  COMMAND(0, 0x17f, "%s 0000 00000001 000b 03 800000", session); /* PolicyPCR */
  COMMAND(0, 0x18c, "%s", session);                              /* PolicyPassword */
}

static void read_variable(const char *path, char *text) {
  uint8_t bytes[4 + SECRET_BYTES];
  int file = open(path, O_RDONLY), length = read(file, bytes, sizeof bytes);
  close(file);
  hex(bytes + 4, length - 4, text);
}

static void renew(void) {
  uint8_t variable[4 + SECRET_BYTES] = {7}; /* not volatile */
  char session[9], secret[2 * SECRET_BYTES + 1];
  if (getrandom(variable + 4, SECRET_BYTES, GRND_INSECURE) != SECRET_BYTES) abort();
  hex(variable + 4, SECRET_BYTES, secret);
  COMMAND(1, 0x120, OWNER SEALED EMPTY_PASSWORD SEALED); /* EvictControl deletes the former secret. */
  start_policy(session);
  COMMAND(0, 0x189, "%s", session); /* PolicyGetDigest */
  COMMAND(1, 0x131, OWNER EMPTY_PASSWORD "000c 0000 0008 %s 002e 0008 000b 00000012 %.68s 0010 0000 0000 00000000",
          secret, response);                                    /* CreatePrimary */
  COMMAND(1, 0x120, OWNER "%.8s" EMPTY_PASSWORD SEALED, response); /* EvictControl */

  int flags = 0, file = open(VARIABLE, O_RDONLY | O_CREAT, 0600);
  ioctl(file, FS_IOC_SETFLAGS, &flags); /* A new variable is immutable. */
  close(file);
  file = open(VARIABLE, O_WRONLY);
  if (write(file, variable, sizeof variable) < 0) perror(VARIABLE);
  close(file);
}

static void report(const char *boot) {
  char session[9], secure[2 * SECRET_BYTES + 1], variable[2 * SECRET_BYTES + 1], secret[32];
  read_variable(SECURE_BOOT, secure);
  read_variable(VARIABLE, variable);
  start_policy(session);
  uint32_t code = COMMAND(1, 0x15e, SEALED "00000009 %s 0000 00 0000", session); /* Unseal */
  if (code == 0) sprintf(secret, "%.16s", response + 12);
  else sprintf(secret, "error-%x", code);
  COMMAND(0, 0x17a, "00000006 0000020e 00000002"); /* GetCapability */
  printf("state boot=%s secure=%s variable=%s secret=%s failures=%.8s limit=%.8s end\n", boot, secure, variable, secret,
         response + 26, response + 42);
}

static int count_button_presses(void) {
  char text[64] = "";
  int file = open("/sys/firmware/acpi/interrupts/ff_pwr_btn", O_RDONLY), length = read(file, text, sizeof text - 1);
  close(file);
  return length > 0 ? atoi(text) : 0;
}

int main(void) {
  char boot[9], line[64];
  uint8_t random[4];
  if (getrandom(random, sizeof random, GRND_INSECURE) < 0) abort();
  hex(random, sizeof random, boot);
  mount("none", "/dev", "devtmpfs", 0, "");
  mount("none", "/sys", "sysfs", 0, "");
  syscall(SYS_finit_module, open("/button.ko", O_RDONLY), "", 0);
  syscall(SYS_finit_module, open("/efivarfs.ko", O_RDONLY), "", 0);
  if (mount("none", "/efi", "efivarfs", 0, "")) perror("efivarfs");
  for (struct pollfd console = {0, POLLIN, 0};;) {
    if (count_button_presses() > 0) reboot(RB_POWER_OFF);
    puts("ready");
    memset(line, 0, sizeof line);
    if (poll(&console, 1, 2000) < 1 || read(0, line, sizeof line - 1) < 0 || !strstr(line, "re")) continue;
    tpm = open("/dev/tpmrm0", O_RDWR);
    if (strstr(line, "renew")) renew();
    if (strstr(line, "renew") || strstr(line, "report")) report(boot);
    close(tpm);
  }
}
