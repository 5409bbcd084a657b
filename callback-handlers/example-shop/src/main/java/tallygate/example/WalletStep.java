package tallygate.example;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tallygate.callback.spring.SagaParticipant;
import tallygate.callback.spring.SagaRequest;
import tallygate.callback.spring.StepRefusedException;

@Component
record WalletStep(SagaMapper shop) implements SagaParticipant {
    @Override
    public String path() {
        return "/saga/payment";
    }

    @Override
    public @Nullable Object perform(SagaRequest request) {
        if (!debit(request, 1)) {
            throw new StepRefusedException("the balance is too low");
        }
        return null;
    }

    @Override
    public void compensate(SagaRequest request) {
        debit(request, -1);
    }

    private boolean debit(SagaRequest request, int sign) {
        return shop.debit(
                request.input().path("customer").asText(),
                sign * request.input().path("amountMinor").asLong());
    }
}
