# Chains for TracedChainsIT, as changes to three-services/real.yaml. A null removes a key.
three-services: {}
middle-limits:
  programs:
    back: {options: {processes: 10}, endpoints: {/: {exponential: null, lognormal: [0.07, 0.8]}}}
    middle: {options: {processes: 6}, endpoints: {/: {sleep: null, exponential: 0.06, timeout: 5}}}
    front: {options: {processes: 2, threads: 12}, endpoints: {/: {sleep: 0.01, timeout: 5}}}
front-limits:
  programs:
    back: {options: {processes: 3}, endpoints: {/: {exponential: null, sleep: 0.05}}}
    middle: {options: {processes: 1, threads: 10}, endpoints: {/: {sleep: 0.015, timeout: 5}}}
    front: {options: {processes: 7}, endpoints: {/: {sleep: null, lognormal: [0.12, 0.5], timeout: 5}}}
