package tallygate.example;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tallygate.callback.spring.SagaParticipant;
import tallygate.callback.spring.SagaRequest;

@Component
record OrderStep(SagaMapper shop) implements SagaParticipant {
    @Override
    public String path() {
        return "/saga/order";
    }

    @Override
    public @Nullable Object perform(SagaRequest request) {
        shop.placeOrder(request.bizId(), request.input().path("currency").asText());
        return null;
    }

    @Override
    public void compensate(SagaRequest request) {
        shop.cancelOrder(request.bizId());
    }
}
