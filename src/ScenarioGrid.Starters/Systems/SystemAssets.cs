using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Starters.Systems;

/// <summary>The assignment of the assets of several protocols to markets. Each symbol has one market.</summary>
/// <remarks>
/// An asset has a market of its own if a bridge backs it, if a venue or an exchange trades it, or if lenders disagree
/// on the factor that it follows. A claim on a bridged token has the market of that token.
/// Any other asset has the market of its factor.
/// </remarks>
internal sealed class SystemAssets
{
    private const string Dollar = BookAsset.DollarFactor;

    private readonly ILookup<string, BookAsset> _listings;
    private readonly string[] _names;
    private readonly string[] _backed;
    private readonly string[] _traded;
    private readonly AssetClaims[] _claims;
    private readonly IReadOnlyDictionary<string, string> _follows;

    /// <param name="members">The instances.</param>
    /// <param name="follows">The bridged token on which each symbol is a claim, or the symbol itself.</param>
    public SystemAssets(IReadOnlyList<SystemMember> members, IReadOnlyDictionary<string, string> follows)
    {
        _listings = members.SelectMany(member => member.Book?.Assets ?? []).ToLookup(asset => Key(asset.Name));
        _backed = [.. members.Where(member => member.IsBridge).Select(member => Key(member.Asset!))];
        var contracts = members.Where(member => member.IsExchange).SelectMany(SystemExchange.ListSymbols);
        _traded = [.. members.Where(m => m.IsVenue).Select(member => member.Asset!).Concat(contracts).Select(Key)];
        _follows = follows;
        _names = [.. members.SelectMany(member => new[] { member.Name, member.Site })];

        var listed = _listings.SelectMany(same => same).Select(asset => (asset.Name, (string?)asset.Factor));
        var traded = members.SelectMany(member => new[] { member.Asset, member.QuoteAsset }).OfType<string>();
        var tokens = listed.Concat(traded.Select(symbol => (symbol, (string?)null)))
            .Concat(follows.Select(pair => (pair.Key, (string?)pair.Value)));
        _claims = Array.ConvertAll(_backed, backed => new AssetClaims(backed, tokens));
    }

    /// <summary>Returns positions in a market that no lender needs, as an asset.</summary>
    public static AssetExposure Describe(string market, double price, double value) =>
        new(new BookAsset(market, price, Threshold: 0, Bonus: 0, market), value, Borrowed: 0, MeanThreshold: 0);

    /// <summary>Returns true if the user has stated whether a token is a claim on a bridged one.</summary>
    public bool IsStated(string symbol) => _follows.Keys.Any(stated => Key(stated) == Key(symbol));

    /// <summary>Returns the market of a bridged token on which a symbol may or may not be a claim, or null.</summary>
    public string? FindSuspected(string symbol) => FindBacked(symbol) is null && !IsStated(symbol)
        ? _backed.Where((_, index) => _claims[index].IsSuspected(symbol)).FirstOrDefault()
        : null;

    /// <summary>Returns an error for each statement of the user that has no effect or contradicts the data.</summary>
    public IEnumerable<string> CheckFollows()
    {
        foreach (var (symbol, token) in _follows)
        {
            var isOwn = Key(symbol) == Key(token);
            if (!_listings.Contains(Key(symbol)))
            {
                var suggestion = Suggestion.Text(symbol, _listings.Select(same => same.First().Name));
                yield return $"--follows: no lender lists {Diagnostic.Quote(symbol)}{suggestion}";
            }
            else if (isOwn && FindBacked(symbol) is { } backed)
            {
                yield return $"--follows {symbol}: its symbol or a book ties it to {backed}; leave out this option, "
                    + "or correct the book";
            }
            else if (!isOwn && FindBacked(token) is null)
            {
                yield return $"--follows {symbol}: no bridge of the system backs {Diagnostic.Quote(token)}; name a "
                    + $"bridged token, or {symbol} for a price of its own";
            }
        }
    }

    /// <summary>Returns the name of the market of a symbol. It is USD for a constant price.</summary>
    public string GetMarket(string symbol)
    {
        if (FindBacked(symbol) is { } backed)
        {
            return backed;
        }

        if (!_listings.Contains(Key(symbol)))
        {
            return GetFactorMarket(symbol);
        }

        var followed = _listings[Key(symbol)].Select(asset => GetFactorMarket(asset.Factor)).Distinct().ToList();
        return followed is [var only] && !_traded.Contains(Key(symbol)) && !IsStated(symbol) ? only : Key(symbol);
    }

    /// <summary>Returns the market of a price factor, which is that of its token if a lender lists one.</summary>
    public string GetFactorMarket(string factor)
    {
        var name = Key(factor);
        var wrapped = 'W' + name;
        var isWrapped = name != Dollar && !_listings.Contains(name) && !_backed.Contains(wrapped)
            && (_listings.Contains(wrapped) || _traded.Contains(wrapped));
        return FindBacked(factor) ?? (isWrapped ? wrapped : name);
    }

    /// <summary>Returns the markets with their pegs, largest first.</summary>
    /// <param name="lenders">The lenders.</param>
    /// <param name="others">The positions in markets that no lender needs.</param>
    /// <param name="oracles">The oracles that the user states, by market.</param>
    /// <param name="fitted">The instances of the file of markets.</param>
    /// <param name="problems">The collector of errors in that file.</param>
    public StarterFactor[] FindFactors(
        IReadOnlyList<SystemLender> lenders, AssetExposure[] others, IReadOnlyDictionary<string, AssetOracle> oracles,
        IEnumerable<SpecEntry> fitted, DiagnosticBag problems)
    {
        var book = MergeListings(lenders, others.Select(total => total.Asset));
        var stated = lenders.SelectMany(lender => lender.Priced).Select(total => total.Asset)
            .Where(asset => asset.Oracle is not null).ToLookup(asset => asset.Factor, asset => asset.Oracle);

        // The lenders share one oracle for each market, so it is unknown if they disagree.
        AssetOracle? FindOracle(string market)
        {
            var agreed = stated[market].Distinct().ToList() is [var only] ? only : null;
            return oracles.TryGetValue(market, out var given) ? given : agreed;
        }

        BookAsset Place(string symbol) => book.Assets[book.IndexOfAsset(symbol)]
            with { Factor = GetMarket(symbol), Oracle = FindOracle(GetMarket(symbol)) };
        AssetExposure Add(IGrouping<string, AssetExposure> same) => new(
            Place(same.Key),
            same.Sum(total => total.Supplied), same.Sum(total => total.Borrowed), same.First().MeanThreshold);

        var totals = lenders.SelectMany(lender => lender.Priced).GroupBy(total => Key(total.Asset.Name))
            .Select(Add).Concat(others).ToList();
        var factors = StarterFactor.Find(book, totals, PegEvidence.Assess(book, totals), fitted, problems);
        factors = Array.ConvertAll(factors, factor => factor.Avoid(_names));
        return [.. factors.SelectMany(factor => _backed.Contains(factor.Name) ? factor.AsBridged() : [factor])];
    }

    private static string Key(string symbol) => AssetSymbols.Normalise(symbol);

    private string? FindBacked(string symbol) =>
        _backed.Where((_, index) => _claims[index].Contains(symbol)).FirstOrDefault();

    /// <summary>Returns a book with each symbol once and with all modes, which is the evidence for pegs.</summary>
    private PositionBook MergeListings(IReadOnlyList<SystemLender> lenders, IEnumerable<BookAsset> others)
    {
        var assets = _listings.Select(same => same.MinBy(asset => asset.Factor == Dollar)!)
            .Select(asset => asset with { Name = Key(asset.Name), Factor = GetFactorMarket(asset.Factor) });
        var merged = new PositionBook([.. assets.UnionBy(others, asset => asset.Name)], []);
        int[] Move(PositionBook book, IEnumerable<int> indices) =>
            [.. indices.Select(index => merged.IndexOfAsset(Key(book.Assets[index].Name)))];

        var modes = lenders.Select(lender => lender.Book).SelectMany(book => book.Modes, (book, mode) =>
            mode with { Collateral = Move(book, mode.Collateral), Borrowable = Move(book, mode.Borrowable) });
        return merged with { Modes = [.. modes] };
    }
}
