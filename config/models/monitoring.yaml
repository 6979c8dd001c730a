# Generated from the model's configuration by SchemaFileTest: not to be edited.
# monitoring: Stores canary results, evaluates an alarm rule, and pages operators.
# Defaults of the settings that a scenario omits. Keys in comments have no default. Mechanisms and
# sources: docs/incidents/models/ingestion.md.

# Path under which canaries store good results. (a text)
okPath: /canary-ok

# Path under which canaries store bad results. (a text)
failedPath: /canary-failed

# Interval between two evaluations of the alarm rule, each over the results stored since the last.
# One without results resets the rule. The default is an assumption: a typical alarm rule. (a
# duration such as 500ms)
every: 1m

# Share of good results below which the alarm rule is violated. The default is an assumption: a
# typical alarm rule. (a ratio such as 5%)
threshold: 95%

# Number of consecutive violations of the alarm rule that raise an alarm. The default is an
# assumption: a typical alarm rule. (a whole number)
forTimes: 3

# Time between a page and the moment when somebody looks. The default is an assumption: twelve
# minutes from a message to a status page, in a post-mortem. (a duration such as 500ms, or a mapping
# by its distribution: constant, uniform, exponential, lognormal, mixture, histogram, hdr-log)
reaction: {distribution: uniform, min: 8m, max: 14m}
