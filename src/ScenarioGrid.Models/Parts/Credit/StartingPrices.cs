using System.Globalization;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>The check that a scenario starts at the prices for which a book of positions was recorded.</summary>
/// <remarks>Any other starting price would change the health factor of every account.</remarks>
internal static class StartingPrices
{
    /// <summary>Largest relative difference of an oracle, which allows for prices rounded to four digits.</summary>
    public const double OracleTolerance = 0.001;

    /// <summary>Largest relative difference of a market, which an oracle may track only loosely (assumed).</summary>
    public const double MarketTolerance = 0.05;

    /// <summary>Returns an error if a starting price differs from the book's price, and otherwise nothing.</summary>
    /// <param name="source">The subject of the message, such as "the oracle".</param>
    /// <param name="price">The starting price in dollars per token.</param>
    /// <param name="asset">The asset whose price it should be.</param>
    /// <param name="tolerance">The largest relative difference that is accepted.</param>
    public static IEnumerable<string> Check(string source, double price, BookAsset asset, double tolerance) =>
        Check(source, price, asset.Name, asset.Price, tolerance);

    /// <summary>Returns an error if the oracle or the market does not start at a perpetual book's price.</summary>
    /// <param name="oraclePrice">The starting price of the oracle.</param>
    /// <param name="marketPrice">The starting price of the market, or 0 if none is connected.</param>
    /// <param name="book">The positions, or null. A book with several markets follows only the oracle's return.</param>
    public static IEnumerable<string> Check(double oraclePrice, double marketPrice, MarginBook? book) =>
        book?.Markets is [var only] ? Check(oraclePrice, marketPrice, only.MarkPrice) : [];

    /// <summary>Returns an error if the oracle or any market does not start at the price of a book.</summary>
    public static IEnumerable<string> Check(double oraclePrice, double marketPrice, double bookPrice)
    {
        var errors = Check("the oracle", oraclePrice, "the token", bookPrice, OracleTolerance);
        const string Market = "the market in which positions are closed";
        return marketPrice > 0
            ? errors.Concat(Check(Market, marketPrice, "the token", bookPrice, MarketTolerance))
            : errors;
    }

    private static IEnumerable<string> Check(
        string source, double price, string name, double bookPrice, double tolerance)
    {
        if (Math.Abs(price / bookPrice - 1) <= tolerance)
        {
            yield break;
        }

        yield return string.Create(CultureInfo.InvariantCulture,
            $"{source} starts at {price:G9} USD, but the positions were recorded with {name} at "
            + $"{bookPrice:G9} USD; set 'spot: {bookPrice:G9} USD' on the market of {name}, and use a "
            + $"shock to change the price");
    }
}
