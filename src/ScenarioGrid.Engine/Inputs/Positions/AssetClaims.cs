using static ScenarioGrid.Engine.Inputs.Positions.AssetSymbols;

namespace ScenarioGrid.Engine.Inputs.Positions;

/// <summary>An asset and the tokens that fail with it.</summary>
/// <remarks>These are its wrapped form, its principal tokens and the tokens that follow it, and in turn theirs.
/// </remarks>
public sealed class AssetClaims
{
    private readonly HashSet<string> _symbols;

    /// <param name="asset">The symbol of the asset.</param>
    /// <param name="tokens">The known symbols, each with a price factor that it follows, or null.</param>
    public AssetClaims(string asset, IEnumerable<(string Symbol, string? Factor)> tokens)
    {
        _symbols = [Normalise(asset)];
        var others = tokens.Distinct().ToList();
        bool IsClaim((string Symbol, string? Factor) token) =>
            Contains(token.Symbol) || Contains(token.Factor) || Contains(FindRedeemed(token.Symbol));

        while (others.FindAll(IsClaim) is { Count: > 0 } found)
        {
            _symbols.UnionWith(found.Select(token => Normalise(token.Symbol)));
            others = [.. others.Except(found)];
        }
    }

    /// <summary>Returns true if a token fails with the asset.</summary>
    public bool Contains(string? symbol) => symbol is not null && Normalise(symbol) is var name
        && (_symbols.Contains(name) || (name is ['W', .. var unwrapped] && _symbols.Contains(unwrapped)));

    /// <summary>Returns true if only a similar symbol suggests that a token fails with the asset.</summary>
    public bool IsSuspected(string symbol) => !Contains(symbol) && _symbols.Any(claim => Resembles(symbol, claim));
}
