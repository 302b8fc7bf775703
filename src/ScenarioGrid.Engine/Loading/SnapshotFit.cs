using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Inputs.Perpetuals;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Engine.Inputs.Reduction;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Kernel.Options;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The adjustment of a campaign to its snapshots, whose prices and assets change after it is written.
/// </summary>
/// <remarks>The result is an ordinary campaign. It is a draft, and so cannot pass, if an adjustment is material.
/// </remarks>
internal sealed class SnapshotFit
{
    private readonly ScenarioTree _tree;
    private readonly SpotPrices _prices;
    private readonly IReadOnlyList<string> _registered;
    private readonly List<InstanceNote> _notes = [];

    /// <param name="tree">The campaign, with its snapshots merged in.</param>
    /// <param name="registered">The names of the instances that come from snapshots.</param>
    /// <param name="tables">The tables of the snapshots.</param>
    public SnapshotFit(ScenarioTree tree, IReadOnlyList<string> registered, IEnumerable<Table> tables)
    {
        _tree = tree;
        _registered = registered;
        _prices = new SpotPrices(tree, registered);
        Tables = [.. tables];
    }

    /// <summary>The tables of the snapshots, followed by those of adjusted books.</summary>
    public List<Table> Tables { get; }

    /// <summary>Returns whether a kind is a lender whose book can be adjusted.</summary>
    public static bool CanFit(ComponentKind kind, PositionBook book) =>
        book.Assets.Count > 1 && (kind.AcceptsFactorPricing || MintsDebt(kind));

    /// <summary>Returns whether a lender mints the borrowed coin. Such lenders state their terms as ratios.</summary>
    public static bool MintsDebt(ComponentKind kind) => kind.IndexOf("bookRatio") >= 0;

    /// <summary>Returns the adjusted campaign, and reports each adjustment as a warning.</summary>
    /// <exception cref="TableException">An adjusted book is too large.</exception>
    public SpecMap Apply(DiagnosticBag problems)
    {
        // Where snapshots share a market, the one that tolerates the least difference sets its price.
        foreach (var (name, _, desk) in FindData<OptionDesk>())
        {
            _prices.Move(desk.Holdings.Spot, $"{name}.oracle", name);
        }

        foreach (var (name, key, book) in FindData<MarginBook>().OrderBy(input => GetOracles(input.Instance).Count > 0))
        {
            MoveMarkPrices(name, book);
            if (book.HasTiers && _tree.GetKind(name)!.AcceptsFactorPricing)
            {
                FitExchange(name, key, book);
            }
        }

        foreach (var (name, key, book) in FindData<PositionBook>().OrderBy(input => GetOracles(input.Instance).Count))
        {
            if (CanFit(_tree.GetKind(name)!, book))
            {
                FitLender(name, key, book);
            }
        }

        foreach (var (name, _, ticks) in FindData<PoolTicks>().Where(input => input.Data.BasePrice is not null))
        {
            _prices.Move(ticks.BasePrice!.Value, $"{name}.market");
        }

        _notes.ForEach(note => problems.Warn(_tree.Find(note.Instance)!, "FROM", $"{note.Instance}: {note.Text}"));
        var root = IncludedFiles.AppendNotes(_tree.Root, _prices.Notes);
        var adjustments = _notes.ConvertAll(n => new Adjustment($"in {n.Instance}, {n.Text}", n.IsMaterial));
        return CampaignAdjustments.Record(root, adjustments);
    }

    private Table? FindTable(string key) => Tables.Find(table => table.Reference == _tree.GetText(key));

    private IEnumerable<Input<T>> FindData<T>() =>
        from name in _registered
        from input in _tree.GetKind(name)?.DataInputs ?? []
        where input.Property.PropertyType == typeof(T)
        let key = $"{name}.{input.Name}"
        where FindTable(key) is not null
        select new Input<T>(name, key, Decode<T>(input, key));

    private T Decode<T>(DataInputInfo input, string key) => (T)DataFormatCatalog.Find(input)!.Decode(FindTable(key)!);

    private List<string> GetOracles(string lender) =>
        [.. ((_tree.Find($"{lender}.{FactorPricing.OraclesKey}") as SpecMap)?.Entries ?? []).Select(e => e.Key)];

    /// <summary>Starts each oracle of an exchange at the mark price of the market after which it is named.</summary>
    private void MoveMarkPrices(string name, MarginBook book)
    {
        if (GetOracles(name) is [] && book.Markets is [var only])
        {
            _prices.Move(only.MarkPrice, $"{name}.oracle", name);
        }

        var traded = book.Markets.Zip(book.GetOpenInterests()).Where(pair => pair.Second.Total > 0);
        foreach (var (market, _) in traded.IntersectBy(GetOracles(name), pair => pair.First.Name))
        {
            _prices.Move(market.MarkPrice, $"{name}.{FactorPricing.OraclesKey}.{market.Name}", name);
        }
    }

    private void FitExchange(string name, string key, MarginBook book)
    {
        var absent = new AbsentSettings(_tree, name);
        var settings = absent.Find().ConvertAll(setting => setting.Name);
        var fit = new MarketFit(book with { NamedKeys = settings }, GetOracles(name));
        string[] maps = [FactorPricing.OraclesKey, FactorPricing.RoutersKey];
        var unused = maps.SelectMany(_ => fit.UnusedOracles, (map, factor) => $"{name}.{map}.{factor}");
        _tree.Remove(unused.Select(slot => ScenarioTree.InstancePrefix + slot));
        if (!fit.Book.Markets.SequenceEqual(book.Markets))
        {
            ReplaceTable(key, MarginTable.Encode(MarginTable.Decode(FindTable(key)!) with { Book = fit.Book }));
        }

        if (BindKind(name, key, settings) is { } kind)
        {
            absent.Remove(kind, book);
        }

        Record(name, fit.Notes, absent, fit.IsMaterial);
    }

    private void FitLender(string name, string key, PositionBook book)
    {
        var fit = new BookFit(book);
        var absent = new AbsentSettings(_tree, name);
        var settings = absent.Find().ConvertAll(setting => setting.Name);
        if (GetOracles(name) is { Count: > 0 } oracles)
        {
            fit.FitFactors(oracles, _tree.GetText($"{name}.{FactorPricing.AttackAssetKey}"), settings);
            oracles.ForEach(factor => MoveFactor(name, factor, book));
        }
        else
        {
            FitPair(name, fit);
        }

        if (fit.Notes.Count > 0)
        {
            ReplaceBook(key, fit.Book);
        }

        if (BindKind(name, key, settings) is { } kind)
        {
            absent.Remove(kind, book);
        }

        var unreached = DescribeUnreachedToken(name, book);
        if (unreached is not null)
        {
            _notes.Add(new InstanceNote(name, unreached));
        }

        Record(name, fit.Notes, absent, isMaterial: fit.IsMaterial || unreached is not null);
    }

    /// <summary>Notes the changes to an instance, and makes the campaign a draft if they are material.</summary>
    private void Record(string name, List<string> changes, AbsentSettings absent, bool isMaterial)
    {
        if (isMaterial || absent.IsMaterial)
        {
            const string Text = "the snapshot differs so much from the campaign that the result is a draft";
            _notes.Add(new InstanceNote(name, Text, IsMaterial: true));
        }

        var removals = absent.Removed.Distinct().Select(item => $"{item} applies to nothing and is left out");
        _notes.AddRange(changes.Concat(removals).Select(text => new InstanceNote(name, text)));
    }

    /// <summary>Describes a possible claim on a stolen token that the campaign omits, or returns null.</summary>
    private string? DescribeUnreachedToken(string lender, PositionBook book)
    {
        var pledged = _tree.GetText($"{lender}.{FactorPricing.AttackAssetKey}");
        _tree.Root.TryGet("limits", out var limits);
        var limited = ScenarioTree.Descend(limits).OfType<SpecScalar>().Select(l => l.Text.Split('<')[0].Trim());
        bool IsCovered(string symbol) =>
            symbol == pledged || (pledged is not null && limited.Contains($"{lender}.openCredit.{symbol}"));

        var oracles = GetOracles(lender);
        var stolen = (oracles.Count == 0 ? [] : ListStolenSymbols())
            .ConvertAll(symbol => new AssetClaims(symbol, book.Assets.Select(a => (a.Name, (string?)a.Factor))));
        var isClaim = book.Assets.Select(asset => asset.Name).ToLookup(name => stolen.Exists(s => s.Contains(name)));
        if (isClaim[true].FirstOrDefault(symbol => !IsCovered(symbol)) is { } claim)
        {
            return $"{claim} is listed but is not the attackAsset, so a theft cannot use it";
        }

        // An oracle of its own states that a token with a similar symbol is independent.
        var suspect = isClaim[false].Where(symbol => stolen.Exists(claims => claims.IsSuspected(symbol)))
            .FirstOrDefault(symbol => !oracles.Exists(key => AssetSymbols.IsSameOrWrapped(symbol, key)));
        return suspect is null ? null : $"{suspect} may be a claim on a stolen token, but has no oracle of its own";
    }

    /// <summary>Returns the markets of bridged tokens that attackers pledge, and the keys of their oracles.</summary>
    private List<string> ListStolenSymbols()
    {
        _tree.Root.TryGetNested("scenario.stress", out var stress);
        var sales = ScenarioTree.GetChildren(stress).OfType<SpecMap>().Where(entry => entry.TryGet("lenders", out _));
        var markets = sales.Select(sale => sale.TryGet("market", out var market) ? market : null)
            .OfType<SpecScalar>().Select(market => market.Text)
            .Where(market => _tree.Find($"{market}.bridge") is not null).ToList();
        var keys = from market in markets
                   from lender in _tree.Instances
                   from key in GetOracles(lender)
                   where _prices.FindMarket($"{lender}.{FactorPricing.OraclesKey}.{key}") == market
                   select key;
        return [.. markets.Union(keys)];
    }

    private void FitPair(string name, BookFit fit)
    {
        var oracle = $"{name}.oracle";
        var borrowed = $"{name}.borrowed";
        var mintsDebt = MintsDebt(_tree.GetKind(name)!);
        var (collateral, debt) = fit.FitPair(_prices.FindMarket(oracle), _tree.Find(borrowed) is not null, mintsDebt);
        fit.Redenominate(collateral, _prices.Move(fit.Book.Assets[collateral].Price, oracle, $"{name}.router"));
        if (!mintsDebt)
        {
            fit.Redenominate(debt, _prices.Move(fit.Book.Assets[debt].Price, borrowed));
        }
    }

    /// <summary>Moves the market of a factor that is named after a token. Any other factor is only an index.</summary>
    private void MoveFactor(string lender, string factor, PositionBook book)
    {
        BookAsset? Find(string symbol) =>
            book.Assets.FirstOrDefault(asset => asset.Name.Equals(symbol, StringComparison.OrdinalIgnoreCase));
        if ((Find(factor) ?? Find('W' + factor)) is { } token)
        {
            var oracle = $"{lender}.{FactorPricing.OraclesKey}.{factor}";
            _prices.Move(token.Price, oracle, $"{lender}.{FactorPricing.RoutersKey}.{factor}");
        }
    }

    private void ReplaceBook(string key, PositionBook book)
    {
        var original = BookTable.Decode(FindTable(key)!);
        var reduced = original.Book.Unmerged is UnmergedAccounts accounts
            ? ReducedBook.Create(book, accounts.Rows)
            : original with { Book = book };
        ReplaceTable(key, BookTable.Encode(reduced));
    }

    private void ReplaceTable(string key, Table table)
    {
        Tables.Add(table);
        _tree.Set(ScenarioTree.InstancePrefix + key, table.Reference);
    }

    /// <summary>Returns an instance's kind with its book, or null if the binder will report an error.</summary>
    private ComponentKind? BindKind(string name, string key, List<string> settings)
    {
        var ignored = new DiagnosticBag();
        var instance = (SpecMap)_tree.Find(name)!;
        var data = new DataBinder(ignored, new TableSet([FindTable(key)!]));
        var kind = data.Bind(instance, _tree.GetKind(name)!, settings);
        return kind is null ? null : new FactorBinder(new KeyReader(ignored)).Bind(instance, kind);
    }

    /// <summary>A decoded table of a snapshot, with a key such as "lending.positions".</summary>
    private sealed record Input<T>(string Instance, string Key, T Data);

    private sealed record InstanceNote(string Instance, string Text, bool IsMaterial = false);
}
