package tallygate.callback.provider.code;

import java.util.List;
import tallygate.callback.provider.ProviderDefinition;

/** The registry of providers that are implemented in Java. To add one, add its definition to the list. */
public final class CodeProviders {
    private CodeProviders() {}

    public static List<ProviderDefinition> all() {
        return List.of(
                WechatPayV3Definition.WECHAT,
                WechatPayV3Definition.WECHAT_SM,
                WechatPayV3Definition.DOUYIN,
                Alipay.DEFINITION,
                WechatPayV2.DEFINITION,
                Antom.DEFINITION,
                JdPay.DEFINITION,
                DouyinMini.DEFINITION,
                Ecpay.DEFINITION,
                NewebPay.DEFINITION,
                PayPal.DEFINITION,
                PaddleClassic.DEFINITION,
                Braintree.DEFINITION,
                Tpay.DEFINITION,
                Redsys.DEFINITION,
                TwoCheckout.DEFINITION,
                Opayo.DEFINITION,
                TrustPay.DEFINITION,
                PhonePe.DEFINITION,
                Toss.DEFINITION,
                LinePay.DEFINITION,
                GmoPg.DEFINITION,
                MollieLegacy.DEFINITION,
                PayPalIpn.DEFINITION,
                Paytm.DEFINITION,
                UnionPay.DEFINITION,
                WechatVirtual.DEFINITION,
                AppStore.DEFINITION,
                GooglePlay.DEFINITION);
    }
}
