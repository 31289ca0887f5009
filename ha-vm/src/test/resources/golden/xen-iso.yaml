hypervisor: xen
iso: /srv/install.iso
disks: {root: {size: 40G}}
raw: viridian = 1
