using ScenarioGrid.Starters.Lending;
using ScenarioGrid.Starters.Perpetuals;
using static ScenarioGrid.Engine.Yaml.YamlText;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Systems;

/// <summary>The stress schedule and the named cases of a <see cref="SystemCampaign"/>.</summary>
/// <remarks>
/// They include the moves of each protocol's own starter, so that joining a system makes no test easier. A move also
/// occurs without the theft, because a theft shrinks debt in the stolen token.
/// </remarks>
/// <param name="writer">The campaign.</param>
/// <param name="wiring">The markets and the venues.</param>
/// <param name="thefts">The thefts, whose entries are already in the schedule.</param>
internal sealed class SystemCases(CampaignWriter writer, SystemWiring wiring, SystemTheft[] thefts)
{
    /// <summary>The most named cases that a campaign can have.</summary>
    private const int MaxCases = 64;

    private const int LineLength = 100;

    private readonly OrderedDictionary<string, string[]> _cases = [];

    /// <summary>The lines of the schedule by the name of their entry. Only those that a case lists are written.
    /// </summary>
    private readonly OrderedDictionary<string, string> _entries = [];

    private readonly List<StarterShock> _assumed = [];

    /// <summary>The name of the case on which the objectives report.</summary>
    public string Main { get; private set; } = "";

    private CoupledSystem System => wiring.System;

    private string[] Theft => [.. thefts.SelectMany(theft => new[] { theft.Breach, theft.Sale })];

    /// <summary>Adds all cases. Those of the user's crises come last, and are never left out.</summary>
    public void Add(SystemCrisis[] crises)
    {
        if (System.Lends)
        {
            AddLenderCases();
        }

        if (System.Exchanges.Count > 0)
        {
            AddExchangeCases();
        }

        var kept = _cases.Take(MaxCases - crises.Length).ToList();
        if (kept.Count < _cases.Count)
        {
            writer.Missing.Add(new MissingFact(
                $"the cases {string.Join(", ", _cases.Keys.Skip(kept.Count))}",
                $"A campaign has at most {MaxCases} cases, so test smaller systems too."));
        }

        var listed = kept.SelectMany(named => named.Value).ToHashSet();
        writer.Stress.AddRange(_entries.Where(entry => listed.Contains(entry.Key)).Select(entry => entry.Value));
        writer.NamedCases.AddRange(kept.Select(named => FormatCase(named.Key, named.Value)));
        writer.Assumptions.AddRange(_assumed.Where(shock => listed.Contains(shock.Name))
            .Select(shock => $"{shock.Name}.size: [{shock.AssumedDiscount} %]").Distinct());
        Array.ForEach(crises, crisis => crisis.AddTo(writer));
    }

    /// <summary>Returns the entry of <c>scenario.cases</c> that lists some entries of the schedule.</summary>
    public static string FormatCase(string name, IEnumerable<string> entries) => $"{name}: [{Wrap(entries)}]";

    /// <summary>Returns the items of a list in flow style, with further lines indented.</summary>
    public static string Wrap(IEnumerable<string> items)
    {
        List<string> lines = [];
        foreach (var item in items)
        {
            if (lines.Count > 0 && lines[^1].Length + item.Length < LineLength)
            {
                lines[^1] += $", {item}";
            }
            else
            {
                lines.Add(item);
            }
        }

        return string.Join(",\n  ", lines);
    }

    private void AddLenderCases()
    {
        var moves = new LenderMoves(System.Lenders, wiring.Factors);
        var venues = wiring.Factors.SelectMany(factor => wiring.GetVenues(factor));
        var attacks = System.Lenders.SelectMany(lender => lender.ListAttacks(wiring)).ToList();
        string[] common =
        [
            .. AddFlight("flight", "6h", "2h", venues), .. attacks.Select(attack => Define(attack.Name, attack.Entry)),
        ];
        string[] List(IEnumerable<StarterShock> shocks) => [.. shocks.Select(Define), .. common];
        string Name(StarterShock[] shocks) => shocks.Except(moves.Crash).FirstOrDefault()?.Name ?? "partial-crash";

        // A crash shrinks the attacker's debt, so the theft also occurs alone.
        AddCase("theft", Theft);
        AddWithAndWithoutTheft("crash", List(moves.Crash));
        Main = _cases.GetAt(_cases.Count - 1).Key;
        foreach (var shocks in moves.ListReversals())
        {
            AddWithAndWithoutTheft(Name(shocks), List(shocks));
        }

        // Borrowed tokens have a separate case, because their fall would offset that of collateral.
        var thin = moves.Crash.Where(shock => shock.Factor.IsLongTail && (shock.IsCrash || shock.IsOppositeHarmful));
        foreach (var falling in thin.Where(IsLent).GroupBy(shock => shock.IsCrash))
        {
            var flashes = falling.Select(shock => DefineFlashCrash(shock.Factor, "6h"));
            AddWithAndWithoutTheft("long-tail-crash", [.. flashes, .. List(moves.Crash.Except(falling))]);
        }

        foreach (var shocks in moves.ListOwn())
        {
            AddCase(Name(shocks), List(shocks));
        }

        AddStressCases();
    }

    private bool IsLent(StarterShock shock) => System.Protocols.Any(p => p.LendsAgainst(shock.Factor.Name))
        || System.Lenders.Any(
            lender => lender.Restrict(wiring.Factors).Any(factor => factor.Name == shock.Factor.Name));

    /// <summary>Adds the changes of behaviour under which every named case must hold too.</summary>
    private void AddStressCases()
    {
        if (thefts.Length > 0)
        {
            writer.StressCases.Add("# The thief withdraws locked assets, which leaves less backing than a sale does.");
            writer.StressCases.Add($"- {FlowMap(thefts.Select(theft => $"{theft.Sale}.severity: 0"))}");
        }

        if (System.Lenders.Count == 0)
        {
            return;
        }

        var draws = System.Lenders.Select(lender => $"{lender.Member.Name}.largestBorrowerDraw: 100 %");
        writer.StressCases.Add("# The largest borrowers of each price factor draw all that they may.");
        writer.StressCases.Add($"- {{{Wrap(draws.Append("judgedBy: median"))}}}");
    }

    /// <remarks>They start at once, before ordinary moves close the riskiest positions.</remarks>
    private void AddExchangeCases()
    {
        StarterFactor GetRoot(string market) => wiring.GetFactor(market) is var factor && factor.Underlying is { } root
            ? wiring.GetFactor(root.Name)
            : factor;
        StarterFactor[] ListRoots(IEnumerable<SystemExchange> exchanges) =>
            [.. exchanges.SelectMany(e => e.Slots).Select(slot => GetRoot(slot.Market)).DistinctBy(f => f.Name)];

        var roots = ListRoots(System.Exchanges);
        var withOptions = ListRoots(System.Exchanges.Where(exchange => exchange.HasOptions));
        var books = System.Exchanges.SelectMany(e => e.Slots, (e, slot) => ListBooks(e, slot.Market));
        var mainBooks = System.Exchanges.SelectMany(exchange => ListBooks(exchange, exchange.Slots[0].Market));
        string[] flights =
        [
            .. AddFlight("thin-books", "0s", "0s", mainBooks),
            .. AddFlight("fast-flight", "1m", "8m", books.SelectMany(names => names)),
        ];
        void AddMoves(string name, IEnumerable<string> moves) => AddCase(name, [.. moves, .. flights]);
        string Move(StarterFactor factor, double share) => share switch
        {
            <= -1 when factor.IsLongTail => DefineFlashCrash(factor, "1m"),
            < 0 => DefineMove(factor, "fall", share, "40m"),
            _ => DefineMove(factor, "squeeze", share, "40m"),
        };
        string Gap(StarterFactor factor, int sign) => DefineMove(
            factor, sign < 0 ? "gap-down" : "gap-up", withOptions.Contains(factor) ? sign : sign / 2.0, "0s");

        AddMoves("flash-crash", roots.Select(factor => Move(factor, -1)));
        Main = Main.Length > 0 ? Main : "flash-crash";
        AddMoves("squeeze", roots.Select(factor => Move(factor, 1)));
        AddMoves("gap-down", roots.Select(factor => Gap(factor, -1)));
        AddMoves("gap-up", roots.Select(factor => Gap(factor, 1)));
        foreach (var shares in System.Exchanges.SelectMany(exchange => exchange.ListMovesApart()))
        {
            var moves = shares.Where(move => move.Share != 0).DistinctBy(move => GetRoot(move.Market).Name).ToList();
            var name = moves is [var only] ? $"{GetRoot(only.Market).Prefix}-alone" : "markets-apart";
            AddMoves(moves.Count == 0 ? "thin-books" : name, moves.Select(m => Move(GetRoot(m.Market), m.Share)));
        }
    }

    private List<string> ListBooks(SystemExchange exchange, string market) =>
        exchange.Trades ? wiring.GetVenues(wiring.GetFactor(market), exchange.Member.Site) : [];

    private void AddWithAndWithoutTheft(string name, string[] entries)
    {
        AddCase(name, entries);
        AddCase($"theft-in-{name}", [.. Theft, .. entries]);
    }

    /// <summary>Adds a case under a free name, unless it is empty or another has the same entries.</summary>
    private void AddCase(string name, string[] entries)
    {
        if (entries.Length > 0 && !_cases.Values.Any(entries.ToHashSet().SetEquals))
        {
            _cases.Add(Number(name).First(numbered => !_cases.ContainsKey(numbered)), entries);
        }
    }

    private static IEnumerable<string> Number(string name) =>
        Enumerable.InfiniteSequence(2, 1).Select(n => FormattableString.Invariant($"{name}-{n}")).Prepend(name);

    /// <summary>Returns the name of an entry in which half of the depth leaves some venues, if there are any.</summary>
    private string[] AddFlight(string name, string onset, string halfLife, IEnumerable<string> venues)
    {
        var flights = venues.Distinct()
            .Select(venue => $"shock: liquidity-flight, venue: {venue}, halfLife: {halfLife}").ToList();
        if (flights.Count == 0)
        {
            return [];
        }

        var others = string.Join(',', flights.Skip(1).Select(flight => $"\n   {{{flight}}}"));
        var nested = flights.Count > 1 ? $", with: [{others}]" : "";
        return [Define(name, $"# Half of the depth leaves.\n- {{at: {onset}, name: {name}, {flights[0]}{nested}}}")];
    }

    /// <remarks>A discount that the oracle ignores is as deep as is plausible.</remarks>
    private string Define(StarterShock shock)
    {
        _assumed.AddRange(shock.AssumedDiscount is null ? [] : [shock]);
        var isDeepened = shock is { HasDiscountCase: true, Size: < 0 };
        return Define(shock.Name, shock.Format(isDeepened ? StarterShock.DeeperDiscount : null));
    }

    private string DefineFlashCrash(StarterFactor factor, string onset) =>
        DefineJump(factor, "flash-crash", onset, $"size: {FlashCrash.Size}, fall: {FlashCrash.Duration}");

    private string DefineMove(StarterFactor factor, string label, double share, string duration)
    {
        var size = Percent(share * ExchangeFactor.GetMove(isMajor: !factor.IsLongTail));
        return DefineJump(factor, label, "1m", $"size: {(share > 0 ? "+" : "")}{size}, fall: {duration}");
    }

    /// <summary>Returns the name of a price jump. Cases share an entry if its settings are the same.</summary>
    private string DefineJump(StarterFactor factor, string label, string onset, string settings)
    {
        string Format(string name) =>
            $"- {{at: {onset}, name: {name}, shock: price-jump, market: {Quote(factor.Market)}, {settings}}}";
        var free = Number($"{factor.Prefix}-{label}")
            .First(name => _entries.GetValueOrDefault(name, Format(name)) == Format(name));
        return Define(free, Format(free));
    }

    private string Define(string name, string entry)
    {
        _entries[name] = entry;
        return name;
    }
}
