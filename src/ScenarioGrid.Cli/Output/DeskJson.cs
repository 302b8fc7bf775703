using System.Text.Json;

namespace ScenarioGrid.Cli.Output;

/// <summary>The exposure of an options desk as JSON, with amounts in dollars and moves as fractions.</summary>
internal static class DeskJson
{
    /// <summary>The version of the format. It increases when a field changes or is removed.</summary>
    private const int SchemaVersion = 1;

    /// <summary>Returns the document. Its first figures are those after the shock, if there is one.</summary>
    public static string Serialise(DeskExposure desk) => JsonOutput.Serialise(json =>
    {
        json.WriteNumber("schemaVersion", SchemaVersion);
        json.WriteString("time", desk.Book.Time);
        json.WriteNumber("profit", desk.Profit);
        json.WriteNumber("negativeEquity", desk.NegativeEquity);
        if (desk.Terms is not null)
        {
            WriteMargins(json, desk);
        }

        WriteTotals(json, desk);
        WriteMarkets(json, desk);
        WriteMatrix(json, desk);
        json.WritePropertyName("warnings");
        JsonSerializer.Serialize(json, desk.Warnings, JsonSerializerOptions.Web);
    });

    private static void WriteMargins(Utf8JsonWriter json, DeskExposure desk)
    {
        var liquidatable = desk.Accounts.Where(account => account.IsLiquidatable).ToList();
        json.WriteNumber("liquidatableValue", liquidatable.Sum(account => account.Notionals.Sum()));
        json.WriteNumber("liquidatableAccounts", liquidatable.Count);
        json.WriteNumber("requiredMargin", desk.Accounts.Sum(account => account.InitialMargin));
        json.WriteNumber("requiredMarginToday", desk.AccountsToday.Sum(account => account.InitialMargin));
        json.WriteStartObject("accounts");
        foreach (var account in desk.Accounts)
        {
            json.WriteStartObject(account.Account);
            json.WriteNumber("equity", account.Equity);
            json.WriteNumber("initialMargin", account.InitialMargin);
            json.WriteNumber("maintenanceMargin", account.MaintenanceMargin);
            json.WriteBoolean("isLiquidatable", account.IsLiquidatable);
            json.WriteEndObject();
        }

        json.WriteEndObject();
    }

    private static void WriteTotals(Utf8JsonWriter json, DeskExposure desk)
    {
        json.WriteStartObject("totals");
        json.WriteNumber("equity", desk.Book.Equity);
        json.WriteNumber("optionValue", desk.Markets.Sum(risk => risk.Greeks.OptionValue));
        json.WriteNumber("dollarDelta", desk.Markets.Sum(risk => risk.Greeks.Delta * risk.Market.Spot));
        json.WriteNumber("dollarGamma", desk.Markets.Sum(risk => risk.Greeks.Gamma * risk.Market.Spot));
        json.WriteNumber("vega", desk.Markets.Sum(risk => risk.Greeks.Vega));
        json.WriteNumber("theta", desk.Markets.Sum(risk => risk.Greeks.Theta));
        json.WriteEndObject();
    }

    private static void WriteMarkets(Utf8JsonWriter json, DeskExposure desk)
    {
        json.WriteStartObject("markets");
        foreach (var (index, (market, greeks)) in desk.Markets.Index())
        {
            json.WriteStartObject(market.Name);
            json.WriteNumber("spot", market.Spot);
            json.WriteNumber("optionValue", greeks.OptionValue);
            json.WriteNumber("delta", greeks.Delta);
            json.WriteNumber("gamma", greeks.Gamma);
            json.WriteNumber("vega", greeks.Vega);
            json.WriteNumber("theta", greeks.Theta);
            json.WriteNumber("priceMove", desk.Shock?[index].Price ?? 0);
            json.WriteNumber("volatilityMove", desk.Shock?[index].Volatility ?? 0);
            if (desk.Terms is not null)
            {
                json.WriteNumber("liquidatableValue", desk.SumLiquidatableValue(index));
            }

            json.WriteEndObject();
        }

        json.WriteEndObject();
    }

    private static void WriteMatrix(Utf8JsonWriter json, DeskExposure desk)
    {
        json.WriteStartArray("matrix");
        foreach (var priceMove in DeskExposure.PriceMoves)
        {
            foreach (var volatilityMove in DeskExposure.VolatilityMoves)
            {
                json.WriteStartObject();
                json.WriteNumber("priceMove", priceMove);
                json.WriteNumber("volatilityMove", volatilityMove);
                json.WriteNumber("profit", desk.ComputeProfit(priceMove, volatilityMove));
                json.WriteEndObject();
            }
        }

        json.WriteEndArray();
    }
}
