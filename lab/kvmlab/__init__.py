"""The libvirt agent in a real two-node cluster: fault scenarios and a benchmark."""
