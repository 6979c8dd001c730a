- approve: confirmed, but unlike the run without a fault
  difference: |
    kafka  orders  2 messages, not 1
  reason: The outbox sends at least once, and billing skips an order that it has handled.
