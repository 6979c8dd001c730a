name: Cascade gate
description: Fails a pull request whose settings make an outage possible or worse (docs/guide/ci.md).
branding: {icon: activity, color: orange}

inputs:
  path:
    description: The folder, manifest, compose file or scenario to audit.
    default: .
  baseline:
    description: The revision to compare with. By default the pull request's base; on a push, none.
    default: ''
  args:
    description: More options of cascade audit, separated by spaces.
    default: ''
  name:
    description: Tells several gates of one repository apart; each has its own comment.
    default: cascade
  archive:
    description: Path or https address of Cascade's archive. By default that of this action's release, or else it is built.
    default: ''
  token:
    description: Writes the comment. If empty, there is none.
    default: ${{ github.token }}
  sarif:
    description: Whether to upload the findings to code scanning.
    default: 'true'

outputs:
  exit-code:
    description: 0 passed, 1 a finding is new or worse, 2 invalid files, 3 inconclusive.
    value: ${{ steps.gate.outputs.exit-code }}
  reports:
    description: The folder with audit.html and audit.json. It has no patches, as they quote your files.
    value: ${{ steps.gate.outputs.reports }}

runs:
  using: composite
  steps:
    - id: install
      shell: bash
      run: '"$GITHUB_ACTION_PATH/integrations/install"'
      env:
        CASCADE_FROM: ${{ inputs.archive }}
        CASCADE_REPOSITORY: ${{ github.action_repository }}
        CASCADE_REF: ${{ github.action_ref }}
    - id: gate
      shell: bash
      run: '"$GITHUB_ACTION_PATH/integrations/gate"'
      env:
        CASCADE: ${{ steps.install.outputs.cascade }}
        CASCADE_PATH: ${{ inputs.path }}
        CASCADE_BASELINE: ${{ inputs.baseline }}
        CASCADE_ARGS: ${{ inputs.args }}
        CASCADE_NAME: ${{ inputs.name }}
        CASCADE_TOKEN: ${{ inputs.token }}
    - if: ${{ !cancelled() && inputs.sarif == 'true' && steps.gate.outputs.sarif != '' }}
      uses: github/codeql-action/upload-sarif@v4
      continue-on-error: true # a private repository may have no code scanning
      with:
        sarif_file: ${{ steps.gate.outputs.sarif }}
        category: ${{ inputs.name }}
    - if: ${{ !cancelled() && steps.gate.outputs.reports != '' }}
      uses: actions/upload-artifact@v4
      continue-on-error: true # the audit alone decides
      with:
        name: ${{ inputs.name }}-reports
        path: ${{ steps.gate.outputs.reports }}
        overwrite: true
