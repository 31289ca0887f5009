# A guest that consists of one boot sector, and powers off when its power button is pressed.
#
# At each timer tick (55 ms), it writes record number N to sector N. It then acknowledges the record by sending it to
# QEMU's debug port. After a boot, it continues behind the last record on the disk. With IDLE=1, it writes only one
# record per boot. guest.py describes the format.
        .code16
        .set BASE, 0x7c00
        .set RECORD, 0x8000
        .set RECORD_BYTES, 20
        .set MAGIC, 0x3a434552          # "REC:"
        .set READ, 0x4200               # BIOS functions
        .set WRITE, 0x4300
        .set DEBUG_PORT, 0xe9
        .set PM_STATUS, 0x600           # ACPI ports of the machine type "pc"
        .set PM_ENABLE, 0x602
        .set PM_CONTROL, 0x604
        .set POWER_BUTTON, 0x100
        .set POWER_OFF, 0x2000

start:  xor %ax, %ax
        mov %ax, %ds
        mov %ax, %ss
        mov $BASE, %sp
        cld
        mov $PM_ENABLE, %dx
        mov $POWER_BUTTON, %ax
        out %ax, %dx

        xor %edi, %edi                  # A binary search leaves the last record's number in edi.
        mov $SECTORS / 2, %ebp
search: add %ebp, %edi
        mov $READ, %ax
        call disk
        cmpl $MAGIC, RECORD
        je used
        sub %ebp, %edi
used:   shr %ebp
        jnz search
        lea 1(%edi), %ebp               # The number of its first record identifies this boot.

write:  inc %edi
        movl $MAGIC, RECORD
        mov %edi, RECORD + 4
        mov %ebp, RECORD + 8
        mov %edi, RECORD + 12
        mov %ebp, RECORD + 16
        mov $WRITE, %ax
        call disk
        mov $RECORD, %si
        mov $RECORD_BYTES, %cx
        mov $DEBUG_PORT, %dx
        rep outsb

sleep:  sti
        hlt
        mov $PM_STATUS, %dx
        in %dx, %ax
        test $POWER_BUTTON, %ax
        .if IDLE
        jz sleep
        .else
        jz write
        .endif
        mov $PM_CONTROL, %dx
        mov $POWER_OFF, %ax
        out %ax, %dx
        jmp sleep

# Reads or writes sector edi, and retries until that succeeds.
disk:   pushal
        mov $BASE + packet - start, %si
        movw $1, 2(%si)
        mov %edi, 8(%si)
        mov $0x80, %dl
        int $0x13
        popal
        jc disk
        ret

packet: .word 16, 1, RECORD, 0          # size of this packet, sector count, buffer
        .quad 0                         # sector number

        .org 510
        .word 0xaa55
