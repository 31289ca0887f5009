os: windows
firmware: uefi
secure-boot: true
tpm: true
disks: {root: {size: 80G}, data: {size: 200G}}
networks: {lan: {bridge: br0}}
