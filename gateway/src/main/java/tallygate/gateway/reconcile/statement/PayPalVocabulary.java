package tallygate.gateway.reconcile.statement;

import java.util.List;
import java.util.regex.Pattern;

/** The column names, types and statuses of PayPal's downloads in English, German, French, Italian, Dutch and Spanish. */
final class PayPalVocabulary {
    /** A column under each of its names. */
    enum Column {
        DATE("Date|Datum|Data|Fecha"),
        TIME("Time|Uhrzeit|Heure|Ora|Orario|Tijd|Hora"),
        ZONE("TimeZone|Zeitzone|Fuseau horaire|Fuso orario|Tijdzone|Zona horaria"),
        TYPE("Type|Typ|Tipo"),
        /** The monthly statement's name for the type. */
        DESCRIPTION("Description|Beschreibung|Descrizione|Omschrijving|Descripción"),
        STATUS("Status|État|Etat|Stato|Estado"),
        CURRENCY("Currency|Währung|Devise|Valuta|Divisa"),
        GROSS("Gross|Brutto|Avant commission|Brut|Lordo|Bruto|Amount"),
        FEE("Fee|Gebühr|Entgelt|Fees|Commission|Frais|Tariffa|Kosten|Tarifa|Comisión"),
        NET("Net|Netto|Neto"),
        BALANCE("Balance|Guthaben|Solde|Saldo"),
        ID("Transaction ID|Transaktionscode|Numéro de transaction|Codice transazione|Transactiereferentie|Id. de"
                + " transacción"),
        REFERENCE("Reference Txn ID|Zugehöriger Transaktionscode|Numéro de la transaction de référence|Codice"
                + " transazione di riferimento|Id. de referencia de la transacción|Id. de referencia de trans."),
        CUSTOM("Custom Number|Zollnummer|Numéro de client|Numero personalizzato|Número personalizado"),
        INVOICE("Invoice Number|Invoice ID|Rechnungsnummer|Numéro de facture|N° ordine"
                + " commerciante|Factuurnummer|Factuurreferentie|N. fattura pro-forma|Id. de factura|N.° de"
                + " formato de pago"),
        IMPACT("Balance Impact|Auswirkung auf Guthaben|Impact sur le solde|Impatto sul saldo|Effect op"
                + " saldo|Repercusiones en el saldo"),
        CODE("Transaction Event Code|Transaktionsereigniscode");

        private final String names;

        Column(String names) {
            this.names = names;
        }

        String in(Columns header) {
            return header.oneOf(names.split("\\|", -1));
        }
    }

    static final Pattern COMPLETED = Pattern.compile(
            "completed|cleared|refunded|partiallyrefunded|reversed|abgeschlossen|terminé|effectué|completata|completato|voltooid|completado");

    static final Pattern NOT_COMPLETED = Pattern.compile(
            "pending|denied|failed|cancell?ed|expired|voided|unclaimed|ausstehend|abgelehnt|storniert|enattente|refusé|annulé|insospeso|rifiutata|annullata|inbehandeling|geweigerd|geannuleerd|pendiente|denegado|cancelado");

    private record Type(String code, Pattern names) {
        Type(String code, String... names) {
            this(code, Pattern.compile(String.join("|", names)));
        }
    }

    /**
     * Normalised type names by event code. The first match wins. PayPal publishes only the English names; the others are those of
     * real downloads. A missing name makes its row not understood, which keeps the day open.
     */
    private static final List<Type> TYPES = List.of(
            new Type(
                    "T0002",
                    "(subscription|recurring|preapprovedpaymentbilluser)payment",
                    "abonnementzahlung",
                    "zahlungimeinzugsverfahrenmitzahlungsrechnung",
                    "paiement(d.abonnement|préapprouvé.*)",
                    "pagamento(abbonamento|preautorizzato.*)",
                    "abonnementsbetaling",
                    "voorafgoedgekeurdebetaling.*",
                    "pago(desuscripción|.*billpay.*)"),
            new Type(
                    "T0000",
                    "(general|website|expresscheckout|mobile|donation|directcreditcard|virtualterminal|ebayauction|masspay)payment",
                    "(allgemeine|website-|(paypal)?express-|handy|spenden)zahlung",
                    "paiement(expresscheckout|standard|général|dedon|sursitemarchand|dcc)",
                    "pagamento(expresscheckout|generico|dacellulare|sul?sitoweb)",
                    "(expresscheckout-?|algemene|website)betaling",
                    "betalingebay-veiling",
                    "pago(conpagos?exprés|móvil|dedonación)"),
            new Type("T0100", ".*(fee|feereversal|feerefund|gebühr)"),
            new Type(
                    "T0200",
                    ".*(currencyconversion|währungsumrechnung|valutaomrekening)",
                    "conversion(dedevise|edivaluta).*",
                    "conversióndedivisas.*"),
            new Type(
                    "T0300",
                    "bankdeposittoppaccount",
                    "general(credit)?card(deposit|withdrawal)",
                    "bankgutschriftaufpaypal-konto",
                    "(ach-)?überweisungalszahlungsquelle.*",
                    "allgemeine(gutschriftauf|abbuchungvon)kreditkarte",
                    "approvisionnement.*",
                    "virementbancairesurlecomptepaypal",
                    "bonificobancariosulcontopaypal",
                    "(versamento|prelievo)genericoconcarta",
                    "bankstorting.*",
                    "algemene(kaartstorting|creditcard(storting|opname))",
                    "creditcardstorting.*",
                    "depósitobancario.*"),
            new Type(
                    "T0400",
                    "(general|userinitiated)withdrawal.*",
                    "auto-sweep",
                    "allgemeineabbuchung.*",
                    "vonnutzereingeleiteteabbuchung",
                    "retraitinitié.*",
                    "virementstandard",
                    "trasferimentoavviatodall.utente",
                    "algemeneopname",
                    "retiradainiciada.*",
                    "retirogeneralacuentabancaria"),
            new Type("T1106", "paymentreversal", "stornopagamento", "terugboekingbetaling"),
            new Type(
                    "T1107",
                    "(payment)?refund",
                    "rückzahlung",
                    "remboursementdepaiement",
                    "rimborso(dipagamento)?",
                    "terugbetaling",
                    "reembolso(depago)?"),
            new Type("T1201", "chargeback(reversal)?"),
            new Type(
                    "T1300",
                    "(general|voidof)authori[sz]ation",
                    "(allgemeine|stornierungder)autorisierung",
                    "order",
                    "shoppingcartitem",
                    "(invoice|request)(sent|received)",
                    "autorisationstandard",
                    "annulationd.autorisation",
                    "autorizzazionegenerica",
                    "autorizacióngeneral",
                    "desprovistodeautorización"),
            new Type(
                    "T2100",
                    "(payment|paymentreview|reserve|general)(hold|release|holdrelease)",
                    "accountholdfor.*",
                    "holdon.*",
                    "reversalofgeneralaccounthold",
                    "cancellationofhold.*",
                    "einbehaltung.*",
                    "(rückbuchung|freigabe|aufhebung).*einbehaltung.*",
                    "suspensionde.*",
                    "annulationde(la)?suspension.*",
                    "déblocagedepaiement",
                    "soldesuspendu.*",
                    "(stornodi)?blocco(susaldo|conto|generico).*",
                    "geblokkeerdsaldo.*",
                    "annuleringvanblokkering.*",
                    "(cancelaciónde)?retención.*"));

    private PayPalVocabulary() {}

    /** Empty for an unknown type. */
    static String eventCode(String type) {
        for (Type known : TYPES) {
            if (known.names().matcher(type).matches()) {
                return known.code();
            }
        }
        return "";
    }
}
