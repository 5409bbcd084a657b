package tallygate.gateway.reconcile.statement.paypal;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.gateway.reconcile.statement.Columns;

/**
 * The column names, statuses and transaction types of PayPal's downloads, which are in the account's language.
 * {@link PayPalActivityParser} uses them to find its columns, and to turn a type's name into PayPal's event code, such
 * as "Rückzahlung" into T1107. {@link PayPalRows} then derives the kind of row from that code.
 */
final class PayPalVocabulary {
    /** A column under each of its names. */
    enum Column {
        DATE("Date|Datum|Data|Fecha"),
        TIME("Time|Uhrzeit|Heure|Ora|Orario|Tijd|Hora"),
        ZONE("TimeZone|Zeitzone|Fuseau horaire|Fuso orario|Tijdzone|Zona horaria|Fuso horário"),
        TYPE("Type|Typ|Tipo"),
        /** The monthly statement's name for the type. */
        DESCRIPTION("Description|Beschreibung|Descrizione|Omschrijving|Descripción|Descrição"),
        STATUS("Status|État|Etat|Stato|Estado"),
        CURRENCY("Currency|Währung|Devise|Valuta|Divisa|Moeda"),
        GROSS("Gross|Brutto|Avant commission|Brut|Lordo|Bruto|Valor bruto|Amount"),
        FEE("Fee|Gebühr|Entgelt|Fees|Commission|Frais|Tariffa|Kosten|Tarifa|Comisión"),
        NET("Net|Netto|Neto|Líquido"),
        BALANCE("Balance|Guthaben|Solde|Saldo"),
        ID("Transaction ID|Transaktionscode|Numéro de transaction|N° de transaction|Codice transazione|"
                + "Transactiereferentie|Id. de transacción|ID da transação"),
        REFERENCE("Reference Txn ID|Zugehöriger Transaktionscode|Numéro de la transaction de référence|"
                + "Codice transazione di riferimento|Id. de referencia de la transacción|"
                + "Id. de referencia de trans.|ID txn. de referência"),
        CUSTOM("Custom Number|Zollnummer|Numéro de client|Numero personalizzato|Número personalizado"),
        INVOICE("Invoice Number|Invoice ID|Rechnungsnummer|Numéro de facture|N° ordine commerciante|Factuurnummer|"
                + "Factuurreferentie|N. fattura pro-forma|Id. de factura|N.° de formato de pago|Número da fatura"),
        IMPACT("Balance Impact|Auswirkung auf Guthaben|Impact sur le solde|Impatto sul saldo|Effect op saldo|"
                + "Repercusiones en el saldo"),
        CODE("Transaction Event Code|Transaktionsereigniscode");

        private final String names;

        Column(String names) {
            this.names = names;
        }

        String in(Columns header) {
            return header.oneOf(names.split("\\|", -1));
        }
    }

    /**
     * The default columns of the activity download and the monthly statement, whose order is the same in every
     * language.
     */
    static final List<List<String>> LAYOUTS = Stream.of(
                    "Date,Time,TimeZone,,Type,Status,Currency,Gross,Fee,Net,,,Transaction ID,,,,,,,,,,,,"
                            + "Reference Txn ID,Invoice Number,Custom Number,,,Balance,,,,,,,,,,,Balance Impact",
                    "Date,Time,TimeZone,Description,Currency,Gross,Fee,Net,Balance,Transaction ID,,,,,,,"
                            + "Invoice ID,Reference Txn ID")
            .map(names -> List.of(names.split(",", -1)))
            .toList();

    static final Pattern COMPLETED = Pattern.compile(
            "completed|cleared|refunded|partiallyrefunded|reversed|abgeschlossen|terminé|effectué|completata|completato|voltooid|completado|concluído");

    static final Pattern NOT_COMPLETED = Pattern.compile(
            "pending|denied|failed|cancell?ed|expired|voided|unclaimed|ausstehend|abgelehnt|storniert|enattente|refusé|annulé|insospeso|rifiutata|annullata|inbehandeling|geweigerd|geannuleerd|pendiente|denegado|cancelado");

    private record Type(String code, Pattern names) {
        Type(String code, String... names) {
            this(code, Pattern.compile(String.join("|", names)));
        }
    }

    /** Stems of normalised type names, by event code. The first match wins. */
    private static final List<Type> TYPES = List.of(
            new Type(
                    "T2100",
                    "(?!.*(withhold|fee$)).*(hold|release|einbehaltung|suspen|déblocage|blocco|blokke|retención).*"),
            new Type(
                    "T1300",
                    ".*(authori[sz]ation|autorisierung)",
                    "(annulationd.|desprovistode)?autori[sz]+a.*",
                    "order",
                    "shoppingcartitem",
                    "(invoice|request)(sent|received)"),
            new Type("T0100", ".*(fee|feereversal|feerefund|gebühr)"),
            new Type("T0200", ".*(conversi|umrechnung|omrekening).*", "nonreferencecreditpayment"),
            new Type(
                    "T0400",
                    "(general|userinitiated)withdrawal.*",
                    "auto-sweep",
                    "allgemeineabbuchung(?!vonkredit).*",
                    "vonnutzereingeleiteteabbuchung",
                    "retraitinitié.*",
                    "virementstandard",
                    "trasferimentoavviato.*",
                    "algemeneopname",
                    "retir(adainiciada|ogeneralacuenta).*"),
            new Type("T1101", "reversalofach(withdrawal|deposit).*"),
            new Type("T1106", "paymentreversal", "stornopagamento", "terugboekingbetaling"),
            new Type(
                    "T1107",
                    "(payment)?refund",
                    "rückzahlung",
                    "terugbetaling",
                    "(remboursement|rimborso|reembolso).*"),
            new Type("T1201", "chargeback(reversal)?"),
            new Type(
                    "T0002",
                    ".*(subscription|recurring|preapproved|abonnement|einzugsverfahren|préapprouvé|abbonamento|"
                            + "preautorizzato|voorafgoedgekeurd|suscripción|billpay|recorrente).*"),
            new Type("T0000", ".*(payment|zahlung|betaling)", "(paiement|pagamento|pago|betaling).*"));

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
