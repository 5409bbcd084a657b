package tallygate.example;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tallygate.callback.spring.SagaParticipant;
import tallygate.callback.spring.SagaRequest;
import tallygate.callback.spring.StepRefusedException;

@Component
record CouponStep(SagaMapper shop) implements SagaParticipant {
    @Override
    public String path() {
        return "/saga/coupon";
    }

    @Override
    public @Nullable Object perform(SagaRequest request) {
        var code = request.input().path("code");
        boolean hasCoupon = !code.isNull() && !code.asText().isEmpty();
        if (hasCoupon && !shop.useCoupon(code.asText(), request.bizId())) {
            throw new StepRefusedException("the coupon is unknown or used");
        }
        return null;
    }

    @Override
    public void compensate(SagaRequest request) {
        shop.returnCoupon(request.bizId());
    }
}
