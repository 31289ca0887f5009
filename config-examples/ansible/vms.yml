# Applies cluster.yaml, which creates and changes the VMs. See README.md.
- name: Set up the VMs
  # One node is enough, because the cluster distributes the configuration.
  hosts: ha_nodes[0]
  become: true
  gather_facts: false
  vars:
    config_file: cluster.yaml
    image_files: [debian.qcow2]
    # hactl refuses a file that omits an existing VM, unless the VM is listed here.
    removed_vms: []
    # The same applies to other losses, such as a removed disk. The refusal names each one.
    allowed_losses: []

  tasks:
    - name: Copy the disk images
      ansible.builtin.copy:
        src: "{{ item }}"
        dest: /var/lib/libvirt/images/
        mode: "0600"
      loop: "{{ image_files }}"

    - name: Apply the configuration
      ansible.builtin.command:
        cmd: >-
          hactl apply - --yes --strict --output json --reason Ansible
          {{ '--dry-run' if ansible_check_mode else '' }}
          {{ removed_vms | map('regex_replace', '^', '--remove-vm=') | join(' ') }}
          {{ allowed_losses | map('regex_replace', '^', '--allow-loss=') | join(' ') }}
        stdin: "{{ lookup('ansible.builtin.file', config_file) }}"
      # In check mode, hactl makes its own dry run.
      check_mode: false
      register: result
      # Only a run that has nothing to do prints an empty diff and no VM jobs.
      changed_when: >-
        result.rc == 0 and
        ((result.stdout | from_json).diff | default('applied') != '' or
         (result.stdout | from_json).vms | default([]) != [])
