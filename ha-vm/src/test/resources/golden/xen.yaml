hypervisor: xen
memory: 4G
disks: {data: {size: 200G}, root: {size: 40G, image: /var/tmp/debian.qcow2}}
networks: {lan: {bridge: br0}, backup: {bridge: br1}}
