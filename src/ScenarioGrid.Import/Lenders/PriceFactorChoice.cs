using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Import.Lenders;

/// <summary>Assumes a price factor for each asset, from its symbol and its size. No chain has this information.
/// </summary>
/// <remarks>
/// Only widely used stablecoins near 1 USD are constant. Every other large asset gets its own factor, so that it can
/// lose its peg. Small assets share a factor, which keeps the campaign of a market with many reserves manageable.
/// </remarks>
internal static class PriceFactorChoice
{
    /// <summary>The share of the book's value from which an asset gets its own factor.</summary>
    private const double MinOwnShare = 0.01;

    private const double MaxStablecoinDeviation = 0.02;
    private const int MaxNameLength = 32;

    /// <summary>The reason that provenance.json gives for the factors.</summary>
    public const string Reason = "chosen from the symbol and the size of each asset; change it with --follows";

    /// <summary>Returns the factor of each asset.</summary>
    /// <param name="tokens">The tokens, in the order of the book's assets.</param>
    /// <param name="book">The book. Its present factors are ignored.</param>
    /// <param name="chosen">The user's factors by symbol.</param>
    /// <exception cref="ImportException">The user's choice has an unknown symbol or an invalid factor.</exception>
    public static string[] Choose(
        IReadOnlyList<Erc20Token> tokens, PositionBook book, IReadOnlyDictionary<string, string> chosen)
    {
        var values = new double[tokens.Count];
        foreach (var holding in book.Accounts.SelectMany(account => account.Holdings))
        {
            values[holding.Asset] += (holding.Supplied + holding.Borrowed) * book.Assets[holding.Asset].Price;
        }

        var minOwnValue = MinOwnShare * values.Sum();
        var factors = tokens
            .Select((token, index) => Choose(token, book.Assets[index].Price, values[index] >= minOwnValue)).ToArray();
        foreach (var (symbol, factor) in chosen)
        {
            var name = factor.ToUpperInvariant();
            var isValid = name.Length <= MaxNameLength && name.All(char.IsAsciiLetterOrDigit)
                && name is not ("CHAIN" or "LENDING");
            factors[FindAsset(tokens, symbol, "--follows")] = isValid
                ? name
                : throw new ImportException(ImportFailure.InvalidInput,
                    $"--follows {symbol}: the name of a price factor must have at most {MaxNameLength} letters and "
                    + "digits, and cannot be 'chain' or 'lending'");
        }

        return factors;
    }

    /// <summary>Returns the index of the token that an option names. Case is ignored.</summary>
    /// <exception cref="ImportException">There is no such token.</exception>
    public static int FindAsset(IReadOnlyList<Erc20Token> tokens, string symbol, string option)
    {
        var symbols = tokens.Select(token => token.Symbol).ToList();
        var index = symbols.FindIndex(name => name.Equals(symbol, StringComparison.OrdinalIgnoreCase));
        return index >= 0 ? index : throw new ImportException(ImportFailure.InvalidInput,
            $"{option}: the lender has no asset {Diagnostic.Quote(symbol)}{Suggestion.Text(symbol, symbols)}; "
            + $"the assets are {string.Join(", ", symbols)}");
    }

    private static string Choose(Erc20Token token, double price, bool isLarge)
    {
        var name = string.Concat(token.Symbol.Where(char.IsAsciiLetterOrDigit)).ToUpperInvariant();
        bool Contains(string part) => name.Contains(part, StringComparison.Ordinal);
        return name switch
        {
            _ when token.HasDollarSymbol && Math.Abs(price - 1) <= MaxStablecoinDeviation => BookAsset.DollarFactor,
            "WETH" => "ETH",
            "WBTC" => "BTC",

            // The factors USD and ALT have a meaning, and "chain" and "lending" are instances of the campaign.
            "USD" or "ALT" or "CHAIN" or "LENDING" => name + "TOKEN",
            _ when isLarge => name,
            _ when name.EndsWith("ETH", StringComparison.Ordinal) => "OTHERETH",
            _ when name.EndsWith("BTC", StringComparison.Ordinal) => "OTHERBTC",
            _ when Contains("USD") || Contains("DAI") => "OTHERUSD",
            _ => "ALT",
        };
    }
}
