package tallygate.example;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tallygate.callback.spring.SagaParticipant;
import tallygate.callback.spring.SagaRequest;
import tallygate.callback.spring.StepRefusedException;

@Component
record StockStep(SagaMapper shop) implements SagaParticipant {
    @Override
    public String path() {
        return "/saga/stock";
    }

    @Override
    public @Nullable Object perform(SagaRequest request) {
        if (!take(request, 1)) {
            throw new StepRefusedException("sold out");
        }
        return null;
    }

    @Override
    public void compensate(SagaRequest request) {
        take(request, -1);
    }

    private boolean take(SagaRequest request, int sign) {
        return shop.takeStock(
                request.input().path("goods").asText(),
                sign * request.input().path("quantity").asInt());
    }
}
