using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Perpetuals;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Positions;
using static ScenarioGrid.Kernel.Components.WellKnownNames;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of the keys that connect the price factors of a book to oracles and venues.</summary>
/// <param name="keys">The reader of keys, with the collector of errors.</param>
internal sealed class FactorBinder(KeyReader keys)
{
    private const string Oracles = FactorPricing.OraclesKey;
    private const string Routers = FactorPricing.RoutersKey;
    private const string AttackAsset = FactorPricing.AttackAssetKey;

    /// <summary>
    /// The slots through which attackers find the oracle and the venue of the token that they pledge.
    /// </summary>
    private static readonly (string Slot, string Map)[] AttackSlots = [("oracle", Oracles), ("router", Routers)];

    private DiagnosticBag Problems => keys.Problems;

    /// <summary>Returns the keys of an instance that this binder reads, if its kind has factor pricing.</summary>
    public static IReadOnlyList<string> GetKeys(ComponentKind kind) =>
        kind.Data.FirstOrDefault(data => data is PositionBook or MarginBook) switch
        {
            PositionBook { Pricing: not null } => [Oracles, Routers, AttackAsset],
            MarginBook { Pricing: not null } => [Oracles, Routers],
            _ => [],
        };

    /// <summary>Returns the slots of a lender with those added that refer to the factor of its attack asset.</summary>
    public static IReadOnlyDictionary<string, IReadOnlyList<string>> AddAttackSlots(
        string name, ComponentKind kind, IReadOnlyDictionary<string, IReadOnlyList<string>> slots)
    {
        if (FindBook(kind) is not { Pricing.AttackAsset: { } asset } book)
        {
            return slots;
        }

        var factor = book.Assets.First(candidate => candidate.Name == asset).Factor;
        var all = new Dictionary<string, IReadOnlyList<string>>(slots, StringComparer.Ordinal);
        foreach (var (slot, map) in AttackSlots)
        {
            all[slot] = [$"{name}.{map}.{factor}"];
        }

        return all;
    }

    /// <summary>
    /// Returns the error for an attacker that borrows from a lender or an exchange without an asset to pledge, or null.
    /// </summary>
    public static string? FindMissingAttackAsset(SlotInfo slot, InstanceSpec lender)
    {
        if (!slot.Ports.Any(port => port.Route!.Port == Ports.AttackCollateral))
        {
            return null;
        }

        if (PledgeSlots.AreSeparate(lender.Kind) && !lender.Slots.ContainsKey(Slots.CollateralOracle))
        {
            return $"{lender.Name} takes only dollars as margin, so no token can be pledged to it; give it a "
                + $"{Slots.CollateralOracle} and a {Slots.CollateralRouter}, or name a lender";
        }

        return FindBook(lender.Kind) is { Pricing.AttackAsset: null }
            ? $"{lender.Name} has several assets; name the one that attackers pledge, as '{AttackAsset}: NAME' "
                + $"in {lender.Name}"
            : null;
    }

    /// <summary>Returns the kind for the factors that an instance names, or null after reporting a problem.</summary>
    /// <param name="instance">The instance.</param>
    /// <param name="kind">Its kind, with its data.</param>
    public ComponentKind? Bind(SpecMap instance, ComponentKind kind)
    {
        if (!kind.AcceptsFactorPricing || !(instance.TryGet(Oracles, out var at) || instance.TryGet(Routers, out at)))
        {
            return kind;
        }

        if ((FindBook(kind) ?? DescribeMarkets(kind)) is not { } book)
        {
            Problems.Add(at, "MISSING_KEY", $"{Oracles} and {Routers} refer to the price factors of a book; "
                + "add positions with assets, or write oracle and router for one market");
            return null;
        }

        var oracles = keys.Map(instance, Oracles);
        var routers = keys.Map(instance, Routers);
        if (oracles is null || routers is null || !CheckKeys(oracles, book))
        {
            return null;
        }

        var factors = oracles.Entries.Select(entry => entry.Key).Order(StringComparer.Ordinal).ToList();
        book = SeparateNamedAssets(book, factors);
        var errorsBefore = Problems.Count;
        var pricing = new FactorPricing(factors, ReadAttackAsset(instance, book));
        var needed = GetNeededAssets(book, pricing.AttackAsset).ToLookup(asset => asset.Factor, asset => asset.Name);
        CheckCoverage(oracles, routers, needed);
        if (Problems.Count > errorsBefore)
        {
            return null;
        }

        foreach (var unused in oracles.Entries.Where(entry => !needed.Contains(entry.Key)))
        {
            Problems.Warn(unused.Value, "NO_EFFECT",
                $"{Oracles}.{unused.Key} has no effect, because no asset that an account holds follows {unused.Key}");
        }

        var priced = book with { Pricing = pricing };
        return kind.WithData([.. kind.Data.Select(data => ApplyPricing(data, priced))]);
    }

    private static IInputData? ApplyPricing(IInputData? data, PositionBook priced)
    {
        if (data is not MarginBook exchange)
        {
            return data is PositionBook ? priced : data;
        }

        var markets = exchange.Markets.Zip(priced.Assets, (market, asset) => market with { Factor = asset.Factor });
        var result = exchange with { Markets = [.. markets], Pricing = priced.Pricing };

        // A market with its own price changes which accounts fail together, so the rows are assigned again.
        return result.Markets.SequenceEqual(exchange.Markets) ? result : MarginReduction.Apply(result).Book;
    }

    /// <summary>Returns an exchange's markets as assets, with one account that holds those which need a price.
    /// </summary>
    private static PositionBook? DescribeMarkets(ComponentKind kind)
    {
        if (kind.Data.OfType<MarginBook>().FirstOrDefault() is not { HasTiers: true } exchange)
        {
            return null;
        }

        var holdings = exchange.FindActiveMarkets().Select(market => new Holding(market, 1, 0, null, null));
        return new PositionBook(exchange.ListAssets(), [new BookAccount("", [.. holdings])]);
    }

    private static PositionBook? FindBook(ComponentKind kind) => kind.Data.OfType<PositionBook>().FirstOrDefault();

    /// <summary>Makes each asset that a key names its own factor. A key that names a factor refers to that.</summary>
    private static PositionBook SeparateNamedAssets(PositionBook book, List<string> names)
    {
        var separated = names.Except(book.Assets.Select(asset => asset.Factor)).ToHashSet(StringComparer.Ordinal);
        var assets = book.Assets.Select(a => separated.Contains(a.Name) ? a with { Factor = a.Name } : a);
        return book with { Assets = [.. assets] };
    }

    private static IEnumerable<BookAsset> GetNeededAssets(PositionBook book, string? attackAsset)
    {
        var held = book.Accounts.SelectMany(account => account.Holdings)
            .Where(holding => holding.Supplied + holding.Borrowed > 0).Select(holding => holding.Asset).ToHashSet();

        // New accounts fill a cap that nobody uses yet.
        bool IsNamed(BookSetting cap) => book.NamedKeys.Contains(cap.Key) || book.NamedKeys.Contains(cap.FillKey);
        foreach (var cap in BookSetting.List(book).Where(item => item.IsCap && IsNamed(item)))
        {
            var mode = book.Modes.FirstOrDefault(candidate => candidate.Name == cap.Mode);
            held.UnionWith(mode?.Collateral ?? [book.IndexOfAsset(cap.Asset!)]);
        }

        return book.Assets.Where((asset, index) => held.Contains(index) || asset.Name == attackAsset)
            .Where(asset => asset.Factor != BookAsset.DollarFactor);
    }

    /// <summary>Checks that each key names a factor or an asset, and can be part of the name of a slot.</summary>
    private bool CheckKeys(SpecMap oracles, PositionBook book)
    {
        var errorsBefore = Problems.Count;
        var known = book.Assets.Select(asset => asset.Factor).Concat(book.Assets.Select(asset => asset.Name))
            .Where(name => name != BookAsset.DollarFactor).Distinct().ToList();
        List<string> earlier = [BookAsset.DollarFactor];
        foreach (var entry in oracles.Entries)
        {
            if (entry.Key == BookAsset.DollarFactor)
            {
                Problems.Add(entry.Value, "NO_EFFECT", $"the factor {entry.Key} is constant and takes no oracle; to "
                    + "give a stablecoin its own price, use the name of the asset as the key");
            }
            else if (!known.Contains(entry.Key))
            {
                ReportUnknownFactor(oracles, entry, book, known);
            }
            else if (!SafeName.IsFactor(entry.Key))
            {
                Problems.Add(entry.Value, "NAME", $"{Diagnostic.Quote(entry.Key)} cannot be the name of a price "
                    + "factor; in the column 'follows', give it a name without '/' and '|'");
            }
            else if (earlier.Find(name => SafeName.HaveSameColumn(name, entry.Key)) is { } other)
            {
                Problems.Add(entry.Value, "DUPLICATE", $"{entry.Key} and {other} would have the same column names in "
                    + "the results; rename one of them in the file of assets");
            }

            earlier.Add(entry.Key);
        }

        return Problems.Count == errorsBefore;
    }

    /// <summary>Reports an unknown key. One that an import derived from a symbol gets that asset's present factor.
    /// </summary>
    private void ReportUnknownFactor(SpecMap oracles, SpecEntry entry, PositionBook book, List<string> known)
    {
        var asset = book.Assets.FirstOrDefault(candidate =>
            string.Concat(candidate.Name.Where(char.IsAsciiLetterOrDigit).Select(char.ToUpperInvariant)) == entry.Key);
        if (asset is null)
        {
            keys.ReportUnknown(oracles, entry, known);
            return;
        }

        var remedy = asset.Factor == BookAsset.DollarFactor || oracles.TryGet(asset.Factor, out _)
            ? $"remove this key, or rename it to {asset.Name} for a separate price"
            : $"rename this key to {asset.Factor}";
        Problems.Add(entry.Value, "UNKNOWN_KEY", $"{entry.Key} is not a price factor, as {asset.Name} follows "
            + $"{asset.Factor}; in {Oracles} and {Routers}, {remedy}");
    }

    private string? ReadAttackAsset(SpecMap instance, PositionBook book)
    {
        if (!instance.TryGet(AttackAsset, out _) || keys.Text(instance, AttackAsset) is not { } name)
        {
            return null;
        }

        var asset = book.Assets.FirstOrDefault(candidate => candidate.Name == name.Text);
        if (asset is null)
        {
            Problems.Add(name, "UNKNOWN_REF", $"{AttackAsset} {Diagnostic.Quote(name.Text)} is not an asset of the book"
                + Suggestion.Text(name.Text, book.Assets.Select(candidate => candidate.Name)));
        }
        else if (asset.Factor == BookAsset.DollarFactor)
        {
            Problems.Add(name, "NO_EFFECT", $"{AttackAsset} {asset.Name} has a constant price, which cannot be "
                + $"manipulated; add the key {asset.Name} to {Oracles} and {Routers}");
        }

        return asset?.Name;
    }

    private void CheckCoverage(SpecMap oracles, SpecMap routers, ILookup<string, string> needed)
    {
        foreach (var factor in needed.Where(factor => !oracles.TryGet(factor.Key, out _)))
        {
            var assets = string.Join(", ", factor.Take(8));
            Problems.Add(oracles, "MISSING_KEY", $"the price factor {factor.Key} of {assets} "
                + $"has no oracle; add '{factor.Key}: NAME' to {Oracles}");
        }

        foreach (var entry in oracles.Entries.Where(entry => !routers.TryGet(entry.Key, out _)))
        {
            Problems.Add(routers, "MISSING_KEY", $"the price factor {entry.Key} has no venue at which keepers "
                + $"can trade it; add '{entry.Key}: NAME' to {Routers}. For ample liquidity, name a very deep pool");
        }

        keys.CheckKnown(routers, [.. oracles.Entries.Select(entry => entry.Key).Union(needed.Select(f => f.Key))]);
        foreach (var entry in oracles.Entries.Concat(routers.Entries))
        {
            keys.As<SpecScalar>(entry.Value, entry.Key, "the name of one instance");
        }
    }
}
