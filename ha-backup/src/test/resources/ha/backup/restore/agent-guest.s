# A boot sector that overwrites the second sector of its disk, and then answers like a QEMU guest agent.
# It uses the legacy interface of the virtio-serial device in PCI slot 3. Queue 5 is the output of port 1.
        .code16
        .set    RING, 0x8000
        cli
        xor     %ax, %ax
        mov     %ax, %ds
        mov     %ax, %es
        mov     $0x0301, %ax            # write one sector
        mov     $2, %cx
        xor     %dh, %dh
        mov     $0x7c00, %bx
        int     $0x13
        jc      halt

        mov     $0xcf8, %dx             # enable I/O and DMA
        mov     $0x80001804, %eax
        out     %eax, %dx
        mov     $0xcfc, %dx
        mov     $7, %ax
        out     %ax, %dx
        mov     $0xcf8, %dx             # read BAR 0
        mov     $0x80001810, %eax
        out     %eax, %dx
        mov     $0xcfc, %dx
        in      %dx, %eax
        and     $0xfffc, %ax
        mov     %ax, %si

        lea     14(%si), %dx            # select the queue
        mov     $5, %ax
        out     %ax, %dx
        lea     8(%si), %dx             # set its page
        mov     $RING >> 12, %eax
        out     %eax, %dx
        lea     18(%si), %dx            # the driver is ready
        mov     $7, %al
        out     %al, %dx
        movl    $answer, RING           # descriptor 0
        movl    $end - answer, RING + 8
        movw    $1, RING + 128 * 16 + 2 # one descriptor is available
        lea     16(%si), %dx            # notify the device
        mov     $5, %ax
        out     %ax, %dx
halt:   hlt
        jmp     halt

answer: .ascii  "{\"return\": {}}\n"
end:    .org    510
        .word   0xaa55
