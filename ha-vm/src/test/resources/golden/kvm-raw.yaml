iso: /srv/install.iso
disks: {root: {size: 40G}}
discard: true
raw: |
  <clock offset='localtime'/>
  <features><vmcoreinfo state='on'/></features>
  <devices><video><model type='bochs'/></video><input type='keyboard' bus='virtio'/></devices>
  <qemu:commandline><qemu:env name='NOTE' value="Bob's &amp; mine"/></qemu:commandline>
