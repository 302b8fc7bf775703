using System.Globalization;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>A simultaneous move of the prices of a book's assets.</summary>
/// <remarks>An asset takes the move that is given for its own name, or else for its price factor, or else for
/// <see cref="AllVolatile"/>. A name that is both an asset and a factor therefore moves that asset and all assets that
/// follow the factor.</remarks>
/// <param name="Moves">The relative move of each asset's price, in the order of the book. A fall of 30 % is -0.3.
/// </param>
public sealed record PriceShock(IReadOnlyList<double> Moves)
{
    /// <summary>The name for all assets that do not follow the dollar.</summary>
    public const string AllVolatile = "all";

    /// <summary>The largest accepted move, a rise of 10,000 %.</summary>
    private const double MaxMove = 100;

    /// <summary>Parses moves such as <c>ETH=-30%</c>. Case is ignored in a name that has only one match.</summary>
    /// <exception cref="FormatException">A move is invalid, is given twice or has no effect.</exception>
    public static PriceShock Parse(IReadOnlyList<BookAsset> assets, IEnumerable<string> texts)
    {
        var names = assets.SelectMany(GetNames).Distinct().ToList();
        var moves = new OrderedDictionary<string, double>();
        foreach (var text in texts)
        {
            var separator = text.LastIndexOf('=');
            if (separator <= 0 || ParseMove(text[(separator + 1)..].Trim()) is not { } move)
            {
                throw new FormatException($"{Diagnostic.Quote(text)} is not a price move; write NAME=MOVE with a move "
                    + "from -100% to +10000%, such as ETH=-30%");
            }

            var name = Resolve(text[..separator].Trim(), names);
            if (!moves.TryAdd(name, move))
            {
                throw new FormatException($"{Diagnostic.Quote(name)} is given twice; give one move for it");
            }
        }

        var applied = assets.Select(asset => GetNames(asset).FirstOrDefault(moves.ContainsKey)).ToList();
        if (moves.Keys.FirstOrDefault(name => !applied.Contains(name)) is { } unused)
        {
            throw new FormatException(
                $"{Diagnostic.Quote(unused)} has no effect, because each of its assets has a move of its own");
        }

        return new PriceShock([.. applied.Select(name => name is null ? 0 : moves[name])]);
    }

    /// <summary>Computes the debt at risk after the shock, account by account.</summary>
    public DebtAtRisk Apply(PositionBook book)
    {
        double[] prices = [.. book.Assets.Zip(Moves, (asset, move) => asset.Price * (1 + move))];
        return book.Accounts.Aggregate(
            default(DebtAtRisk), (risk, account) => risk.Add(book.Evaluate(account, prices)));
    }

    /// <summary>Returns the names that can move an asset, in order of precedence.</summary>
    private static string[] GetNames(BookAsset asset) =>
        asset.Factor == BookAsset.DollarFactor ? [asset.Name, asset.Factor] : [asset.Name, asset.Factor, AllVolatile];

    /// <summary>Parses a percentage or a fraction. A bare number of 1 or more is probably meant as a percentage.
    /// </summary>
    private static double? ParseMove(string text)
    {
        var isPercentage = text.EndsWith('%');
        var digits = isPercentage ? text[..^1] : text;
        if (!double.TryParse(digits, NumberStyles.Float, CultureInfo.InvariantCulture, out var number))
        {
            return null;
        }

        var move = isPercentage ? number / 100 : number;
        return move is >= -1 and <= MaxMove && (isPercentage || Math.Abs(move) < 1) ? move : null;
    }

    private static string Resolve(string typed, List<string> names)
    {
        if (names.Contains(typed))
        {
            return typed;
        }

        return names.FindAll(name => name.Equals(typed, StringComparison.OrdinalIgnoreCase)) switch
        {
            [var only] => only,
            [] => throw new FormatException(
                $"there is no asset or price factor {Diagnostic.Quote(typed)}{Suggestion.Text(typed, names)}"),
            var several => throw new FormatException(
                $"{Diagnostic.Quote(typed)} is ambiguous; write {string.Join(" or ", several)}"),
        };
    }
}
