package tallygate.gateway.worker.outcome;

/**
 * Wakes the worker's loops before their next scheduled run.
 *
 * @param outcomeWriter called when an outcome is queued
 * @param duePoller called when a route with a backlog has capacity again
 * @param laneMonitor called when a handler version must be paused
 */
public record WakeUps(Runnable outcomeWriter, Runnable duePoller, Runnable laneMonitor) {}
