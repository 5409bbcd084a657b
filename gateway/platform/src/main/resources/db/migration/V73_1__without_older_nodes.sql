-- No older node runs any more, and none can start. One that is frozen finds that it has lost its lease.
UPDATE node SET lease_until = UTC_TIMESTAMP(3) WHERE lease_until > UTC_TIMESTAMP(3) AND name NOT LIKE 'command/%';

-- If a node without the ledger ran last, its tasks are still to be entered.
-- The position goes back by a minute's worth of ids, in case its clock was behind.
UPDATE ledger_history
   SET is_complete = FALSE, last_task_id = GREATEST(0, last_task_id - 251658240000)
 WHERE EXISTS (SELECT 1 FROM node WHERE ledger_incarnation <> incarnation);

-- If a node without ledger_hour ran last, the summaries may lack its entries.
UPDATE retention_mark
   SET last_id = 0
 WHERE name = 'ledger-hours' AND EXISTS (SELECT 1 FROM node WHERE hours_incarnation <> incarnation);

-- If a node of version 0.5.0 ran last, it may have cleared link_due of a held task without applying the operator's answer.
UPDATE hand_question q
       STRAIGHT_JOIN discrepancy d ON d.source = q.account AND d.reference = q.reference AND d.kind = 'booked-by-hand'
       STRAIGHT_JOIN async_task t ON t.id = q.task_id
   SET t.link_due = UTC_TIMESTAMP(3)
 WHERE q.answer = 'NONE' AND d.status = 2 AND d.resolved_by <> 'reconcile' AND t.status = 0 AND t.wait_reason = 5 AND t.link_due IS NULL;

ALTER TABLE node DROP COLUMN ledger_incarnation, DROP COLUMN hours_incarnation;

-- An alert that was sent before there were incidents gets one of its own, so that it is resolved and not sent again.
-- The JSON is that of TrackedIncident, and an incident has its alerts in the form that INSTR looks for.
INSERT IGNORE INTO incident (opened_at, identity, kind, state)
SELECT told_at, SHA2(CONCAT_WS('\n', 'none', subject, kind), 256), 'none',
       JSON_OBJECT(
         'openedAt', DATE_FORMAT(told_at, '%Y-%m-%dT%H:%i:%s.%fZ'),
         'announcedAt', DATE_FORMAT(told_at, '%Y-%m-%dT%H:%i:%s.%fZ'),
         'latest', JSON_OBJECT(
           'key', JSON_OBJECT('kind', 'NONE', 'scope', subject, 'topic', kind),
           'severity', severity,
           'since', DATE_FORMAT(told_at, '%Y-%m-%dT%H:%i:%s.%fZ'),
           'evidence', JSON_ARRAY(JSON_OBJECT(
             'kind', kind, 'subject', subject, 'severity', severity, 'summary', summary, 'facts', JSON_OBJECT())),
           'count', JSON_OBJECT('orders', 0, 'money', '', 'newestOrder', '')),
         'told', JSON_EXTRACT(channels, '$'))
  FROM (SELECT kind, subject, MIN(told_at) AS told_at, MIN(severity) AS severity, MIN(summary) AS summary,
               JSON_OBJECTAGG(channel, JSON_OBJECT(
                 'severity', severity,
                 'firstAt', DATE_FORMAT(told_at, '%Y-%m-%dT%H:%i:%s.%fZ'),
                 'at', DATE_FORMAT(told_at, '%Y-%m-%dT%H:%i:%s.%fZ'),
                 'causes', JSON_ARRAY(),
                 'unresolved', JSON_ARRAY(JSON_OBJECT(
                   'kind', kind, 'subject', subject, 'severity', severity, 'summary', summary, 'facts', JSON_OBJECT())))) AS channels
          FROM alert_told t
         WHERE NOT EXISTS (
                 SELECT 1 FROM incident i
                  WHERE (i.ended_at IS NULL OR i.ended_at >= t.told_at)
                    AND INSTR(i.state, CONCAT('"kind":"', t.kind, '","subject":', TRIM(TRAILING '"' FROM JSON_QUOTE(t.subject)))) > 0)
         GROUP BY kind, subject) sent;

DROP TABLE alert_told;

DROP TABLE alert_ended;

-- Its pending requests are in approval, and its decisions in audit_log.
DROP TABLE saga_approval;

DROP TABLE payment_reference;
