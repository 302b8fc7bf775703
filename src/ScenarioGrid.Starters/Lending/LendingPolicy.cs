using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Starters.Lending;

/// <summary>The amounts that a lender is prepared to lose, where they differ from the defaults.</summary>
public sealed record LendingPolicy
{
    /// <summary>The loss in dollars that the lender accepts if a collateral fails, by symbol.</summary>
    public IReadOnlyDictionary<string, double> Accepted { get; init; } = new Dictionary<string, double>();

    /// <summary>The limit on the VaR 95 of bad debt in dollars, or null for 1 % of the debt.</summary>
    public double? MaxBadDebt { get; init; }

    /// <summary>Parses a positive amount such as 3M or "3M USD".</summary>
    /// <exception cref="FormatException">The text is not such an amount.</exception>
    public static double ParseDollars(string text)
    {
        var number = text.EndsWith("USD", StringComparison.Ordinal) ? text[..^"USD".Length].TrimEnd() : text;
        var dollars = Amount.Parse(number)
            ?? throw new FormatException($"{Diagnostic.Quote(text)} is not an amount; write one such as 3M or 250000");
        return dollars is > 0 and <= BookSetting.MaxCapValue
            ? dollars
            : throw new FormatException(FormattableString.Invariant(
                $"{Diagnostic.Quote(text)} must be above 0 and at most {BookSetting.MaxCapValue:N0} USD, such as 3M"));
    }

    /// <summary>Parses entries of the form ASSET=AMOUNT.</summary>
    /// <param name="entries">The entries.</param>
    /// <param name="books">The books to which they apply, under the proposed terms.</param>
    /// <exception cref="FormatException">An entry names no collateral, repeats one or lacks its amount.</exception>
    public static Dictionary<string, double> ParseAccepted(
        IEnumerable<string> entries, params IReadOnlyList<PositionBook> books)
    {
        var names = books.SelectMany(book => book.Assets.Where((_, index) => book.IsCollateral(index)))
            .Select(asset => asset.Name).Distinct().ToList();
        var accepted = new Dictionary<string, double>();
        foreach (var parts in entries.Select(entry => entry.Split('=', 2, StringSplitOptions.TrimEntries)))
        {
            if (!names.Contains(parts[0]))
            {
                throw new FormatException($"{Diagnostic.Quote(parts[0])} is not a collateral of the book"
                    + $"{Suggestion.Text(parts[0], names)} (collaterals: {string.Join(", ", names)})");
            }

            if (parts is not [var asset, { Length: > 0 } amount])
            {
                throw new FormatException(DescribeMissingAmount(parts[0], books));
            }

            if (!accepted.TryAdd(asset, ParseDollars(amount)))
            {
                throw new FormatException($"{asset} is given twice; remove one amount");
            }
        }

        return accepted;
    }

    private static string DescribeMissingAmount(string asset, IEnumerable<PositionBook> books)
    {
        var loss = books.Where(book => book.IndexOfAsset(asset) >= 0).Select(BookReserves.Get)
            .Max(reserves => ReserveFigure.FailureLoss.Compute(reserves, reserves[asset]));
        var example = loss is > 0 and < Quantity.None ? MissingOptions.SuggestAmount(loss.Value) : "10M";
        return $"{asset} needs the largest loss that you accept if it fails, as in {asset}={example}";
    }
}
