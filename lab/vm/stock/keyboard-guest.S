/* A boot image for a CD. It prints each key, and adds its code to the blue value of the background. */
        .code16
        .set PM_STATUS, 0x600
        .set PM_ENABLE, 0x602
        .set PM_CONTROL, 0x604
        .set POWER_BUTTON, 0x100
        .set POWER_OFF, 0x2000

        .globl _start
_start: ljmp $0, $1f
1:      xor %ax, %ax
        mov %ax, %ds
        mov $3, %ax                     /* Clear the screen. */
        int $0x10
        mov $PM_ENABLE, %dx
        mov $POWER_BUTTON, %ax
        out %ax, %dx
        mov $prompt, %si
2:      lodsb
        call print
        cmpb $0, (%si)
        jne 2b

paint:  mov $0x1010, %ax                /* Set color 0. The green value shows that this program runs. */
        xor %bx, %bx
        xor %dx, %dx
        mov $8, %ch
        mov blue, %cl
        and $0x3f, %cl
        int $0x10

idle:   sti
        hlt
        mov $PM_STATUS, %dx
        in %dx, %ax
        test $POWER_BUTTON, %ax
        jnz off
        mov $1, %ah                     /* Is a key waiting? */
        int $0x16
        jz idle
        xor %ah, %ah
        int $0x16
        add %al, blue
        call print
        jmp paint

off:    mov $PM_CONTROL, %dx
        mov $POWER_OFF, %ax
        out %ax, %dx
        jmp idle

print:  mov $0x0e, %ah
        mov $7, %bx
        int $0x10
        ret

blue:   .byte 0
prompt: .asciz "This guest has booted from its CD.\r\nType something: "
        .org 2048
