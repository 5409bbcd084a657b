package tallygate.gateway.saga;

import tallygate.gateway.saga.store.Transition;

/** Checks a finished saga's invariants against its participants' ledgers. */
final class SagaInvariants {
    private final SagaWorld world;
    private final SagaSnapshot saga;

    SagaInvariants(SagaWorld world, SagaSnapshot saga) {
        this.world = world;
        this.saga = saga;
    }

    void balance() {
        world.sometimes("ended-" + saga.status());
        switch (saga.status()) {
            case COMPLETED -> world.plan().definition().steps().forEach(step -> net(step, 1));
            case COMPENSATED -> world.plan().definition().steps().forEach(step -> net(step, 0));
            case COMPENSATION_FAILED -> {
                world.require(
                        world.store().deadLetters().stream().anyMatch(this::isOurs),
                        "{} failed without a dead letter",
                        saga);
                world.plan().definition().steps().stream()
                        .filter(step -> !isDeadLettered(step))
                        .forEach(step -> net(step, 0));
            }
            case CREATED -> world.plan().definition().steps().forEach(step -> net(step, 0));
            case RUNNING, COMPENSATING ->
                world.require(world.store().isHeld(saga.id()), "I5: {} is in between, and nobody knows", saga);
        }
    }

    private boolean isOurs(Transition.DeadLetter letter) {
        return letter.requestId().startsWith(saga.id().value() + ":");
    }

    private boolean isDeadLettered(Step step) {
        String request = saga.id().request(Direction.COMPENSATION, step.seq());
        return world.store().deadLetters().stream()
                .anyMatch(letter -> letter.requestId().equals(request));
    }

    private void net(Step step, int wanted) {
        int net = world.participants().ledger(saga.id(), step.seq()).net();
        world.require(net == wanted, "{} of {} stands at {} in {}", step.name(), saga.id(), net, saga);
    }
}
