using System.Globalization;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Inputs.Positions;

/// <summary>The notation of an <see cref="AssetOracle"/> in files of assets and in options.</summary>
public static class OracleText
{
    /// <summary>The accepted values, for error messages.</summary>
    public const string Choices =
        "market, fixed, exchange-rate, or a floor with its price in dollars, such as floor:0.1";

    /// <summary>Returns the oracle that a text names, or null if the text is invalid.</summary>
    public static AssetOracle? Parse(string text) => text.Split(':') switch
    {
        ["market"] => new(OracleType.Market),
        ["fixed"] => new(OracleType.Fixed),
        ["exchange-rate"] => new(OracleType.ExchangeRate),
        ["floor", var price] when ParsePrice(price) is { } floor => new(OracleType.Floor, floor),
        _ => null,
    };

    /// <summary>Returns the text that <see cref="Parse"/> accepts.</summary>
    public static string Format(AssetOracle oracle) => oracle.Type switch
    {
        OracleType.Market => "market",
        OracleType.Fixed => "fixed",
        OracleType.ExchangeRate => "exchange-rate",
        _ => string.Create(CultureInfo.InvariantCulture, $"floor:{oracle.MinPrice:R}"),
    };

    private static double? ParsePrice(string text)
    {
        var number = text.EndsWith("USD", StringComparison.Ordinal) ? text[..^"USD".Length] : text;
        return Amount.Parse(number) is > 0 and <= BookSetting.MaxCapValue and var price ? price : null;
    }
}
