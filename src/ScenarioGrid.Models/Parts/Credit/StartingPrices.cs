using System.Globalization;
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
    public static IEnumerable<string> Check(string source, double price, BookAsset asset, double tolerance)
    {
        if (Math.Abs(price / asset.Price - 1) <= tolerance)
        {
            yield break;
        }

        yield return string.Create(CultureInfo.InvariantCulture,
            $"{source} starts at {price:G9} USD, but the positions were recorded with {asset.Name} at "
            + $"{asset.Price:G9} USD; set 'spot: {asset.Price:G9} USD' on the market of {asset.Name}, and use a "
            + $"shock to change the price");
    }
}
