using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Attacks;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Parts.Routes;

namespace ScenarioGrid.Models.Oracles;

/// <summary>
/// The attack routes through an oracle that reads a venue's price, priced by <see cref="TwapManipulation"/>.
/// </summary>
/// <remarks>
/// One push serves every reader, so each route quotes its cost once against the gains at all of them. There is a route
/// for each staged attack, and an upward and a downward one for the readers that no staged attack exploits.
/// </remarks>
internal sealed class ManipulationRoutes
{
    private const string TargetSlot = "target";
    private const string LenderSlot = "lending";
    private const string Defaults = "Priced with the defaults of twap-manipulation.";
    private const string NotStaged = "No attack simulates this loan, so only a higher cost or less cash closes it.";

    private static readonly string[] VictimSlots = [LenderSlot, "perpetuals"];

    private readonly IWiredInstance _self;
    private readonly List<PushedReader> _readers;
    private readonly List<IWiredInstance> _staged;

    /// <summary>An attack on each reader that fits a slot of the attack.</summary>
    private readonly List<Exploit> _exploits;

    private ManipulationRoutes(IWiredInstance self)
    {
        _self = self;
        _readers = PushedReaders.Find(self);
        _staged = [.. EconomicRoutes.FindStaged<TwapManipulation>(self, TargetSlot)];
        _exploits = [.. _readers.Select(FindExploit).OfType<Exploit>().DistinctBy(exploit => exploit.Reader.Victim)];
    }

    /// <summary>Returns the routes through an oracle.</summary>
    public static IEnumerable<AttackRoute> List(IWiredInstance self) => new ManipulationRoutes(self).List();

    /// <summary>Returns the book of a lender, or null.</summary>
    public static PositionBook? FindBook(IWiredInstance reader) =>
        (reader.Parameters as IDataDependentParameters)?.GetBook();

    /// <summary>Names some readers after a route, as in "at aave and 2 more".</summary>
    public static string NameReaders(IEnumerable<IWiredInstance> readers) => readers.Distinct().ToList() switch
    {
        [var only] => $"at {only.Name}",
        var all => $"at {all[0].Name} and {all.Count - 1} more",
    };

    /// <summary>Returns true if a lender with several assets values one of them by the oracle that it reads.</summary>
    private static bool Prices(PushedReader reader, BookAsset asset) =>
        EconomicRoutes.Names(reader.Victim, $"{FactorPricing.OraclesKey}.{asset.Factor}", reader.Oracle);

    /// <summary>Returns the largest loss if a collateral that the oracle prices fails, or else all exposure.</summary>
    public static double? FindExposure(PushedReader reader)
    {
        var victim = reader.Victim;
        var assets = FindBook(victim)?.Assets ?? [];
        var priced = assets.Where(asset => Prices(reader, asset)).Select(asset => asset.Name).ToHashSet();
        var figures = (victim.Parameters as IExactFigures)?.GetFigures(victim) ?? [];
        var failures = figures.Where(figure => figure.FailedAsset is { } asset && priced.Contains(asset));
        return failures.Max(figure => figure.Compute()) ?? victim.Start()?.GetExposure(loss: null, horizon: 0)
            ?? (victim.Kind.Ports.Any(port => port is { IsLoss: true, IsRunningLoss: false }) ? null : 0);
    }

    /// <summary>Only a raised price allows a loan that is too large.</summary>
    private static bool Exploits(IWiredInstance attack, IWiredInstance victim) =>
        VictimSlots.Any(slot => EconomicRoutes.Names(attack, slot, victim) && (IsUpward(attack) || slot != LenderSlot));

    /// <summary>Returns true if an oracle values an exchange's contracts, which a pledge does not exploit.</summary>
    private static bool MarksPositions(PushedReader reader) => PledgeSlots.AreSeparate(reader.Victim.Kind)
        && WiredAssets.ListSlots(reader.Victim, WellKnownNames.Slots.Oracle)
            .Any(slot => EconomicRoutes.Names(reader.Victim, slot, reader.Oracle));

    private static bool IsUpward(IWiredInstance attack) => attack.FindValue("targetMultiple") > 1;

    /// <summary>Returns true if an attack on the oracles that a reader depends on exploits it.</summary>
    private static bool IsStaged(PushedReader reader)
    {
        // A median of several oracles on one venue needs a push of the slowest.
        var targets = reader.Source.ListSystem().Where(target =>
            target == reader.Source
                || (reader.Oracle != reader.Source && PushedReaders.MovesWith(reader.Source, target)));
        return targets.SelectMany(target => EconomicRoutes.FindStaged<TwapManipulation>(target, TargetSlot))
            .Any(attack => Exploits(attack, reader.Victim));
    }

    private static AttackRoute Describe(string name, ManipulationQuote? quote)
    {
        var route = EconomicRoutes.CreateUnpriced(name, "a moved price at the oracle's venue", takes: null);
        if (quote is null)
        {
            return route.WithNote("The cost of moving this venue is not modelled.");
        }

        if (!quote.IsReachable)
        {
            return route.WithNote("The oracle does not reach the attack's targetMultiple within its holdTime.");
        }

        var hold = EconomicRoutes.FormatDuration(quote.HoldSeconds) + (quote.NeedsProposals ? " of own blocks" : "");
        route = route with
        {
            Needs = FormattableString.Invariant($"{quote.Multiple:0.###} times the price after {hold}"),
            Takes = quote.Gain,
            Capital = quote.Capital,
            Cost = quote.Cost,
        };
        if (quote.Gain > quote.Cost)
        {
            route = route.WithNote("This is one round, with any collateral bought at the fair price. "
                + "Smaller or repeated rounds can pay with less capital.");
        }

        if (quote.IsExtrapolated)
        {
            route = route.WithNote("The venue's depth is extrapolated for so large a move, so the figures are rough.");
        }

        return quote.IsRateLimited ? route.WithNote("A longer hold can move the oracle further.") : route;
    }

    private List<AttackRoute> List()
    {
        var routes = _staged.ConvertAll(DescribeStaged);
        var victims = _exploits.ConvertAll(exploit => exploit.Reader.Victim);
        if (!_exploits.TrueForAll(exploit => IsStaged(exploit.Reader)))
        {
            var quote = ManipulationQuote.Find(CreateAttack(), new(ListAttacks(except: null), Loans: []));
            routes.Add(Describe($"false price {NameReaders(victims)}", quote).WithNote(Defaults));
        }

        bool IsOpen(PushedReader reader) => MarksPositions(reader) || (!IsQuoted(reader) && !IsStaged(reader));
        var others = _readers.FindAll(reader => IsOpen(reader) && FindExposure(reader) != 0);
        if (others.Count > 0)
        {
            routes.Add(DescribeUnestimated(others));
        }

        var lenders = _readers.FindAll(reader => FindLoan(reader) is not null);
        var downward = new PushVictims(ListAttacks(except: null), [.. lenders.Select(FindLoan)!]);
        if (lenders.Count > 0 && ManipulationQuote.FindDownward(CreateAttack(), downward) is { } low)
        {
            var name = $"low price of a loan {NameReaders(lenders.Select(reader => reader.Victim))}";
            routes.Add(Describe(name, low).WithNote(NotStaged));
        }

        if (routes.Count == 0)
        {
            var unread = Describe("false price", ManipulationQuote.FindWithoutVictim(CreateAttack(), PushVictims.None));
            routes.Add(unread.WithNote("No further funds depend on this oracle.") with { Takes = 0 });
        }

        return routes;
    }

    private AttackRoute DescribeStaged(IWiredInstance attack)
    {
        var quote = ManipulationQuote.Find(attack, new PushVictims(ListAttacks(except: attack), Loans: []));
        var protocols = VictimSlots.SelectMany(attack.GetTargets).Append(_self);
        return Describe($"false price by {attack.Name}", quote).WithAttacks([attack]) with
        {
            HasDefence = quote is { NeedsProposals: true } || protocols.Any(RouteDeclarations.CanBePaused),
        };
    }

    /// <summary>Returns the price of the attack's default push, against all that some readers expose.</summary>
    private AttackRoute DescribeUnestimated(List<PushedReader> readers)
    {
        var quote = ManipulationQuote.FindWithoutVictim(CreateAttack(), new(ListAttacks(except: null), Loans: []));
        var exposures = readers.ConvertAll(FindExposure);
        var bound = exposures.Contains(null) ? null : exposures.Sum() + (quote?.Gain ?? 0);
        var route = Describe($"false price {NameReaders(readers.Select(reader => reader.Victim))}", quote);
        route = route.WithNote("The loss is not estimated.") with { Takes = null, MaxTakes = bound };

        // No limit can accept an unknown amount, so an attack on the oracle has to show it.
        return bound is null ? route.WithAttacks(_staged) : route;
    }

    private bool IsQuoted(PushedReader reader) => _exploits.Exists(exploit => exploit.Reader == reader);

    private IEnumerable<(IWiredInstance Attack, double PassThrough)> ListAttacks(IWiredInstance? except) =>
        from exploit in _exploits
        where except is null || !VictimSlots.Any(slot => EconomicRoutes.Names(except, slot, exploit.Reader.Victim))
        select (exploit.Attack, exploit.Reader.PassThrough);

    private static UnderpricedLoan? FindLoan(PushedReader reader) => FindBook(reader.Victim) is { } book
        ? UnderpricedLoan.Find(book, asset => Prices(reader, asset), reader.PassThrough)
        : null;

    /// <remarks>A lender with several assets has the slot "oracle" only for the asset that attackers pledge.</remarks>
    private Exploit? FindExploit(PushedReader reader) => VictimSlots
        .Where(_ => EconomicRoutes.Names(reader.Victim, PledgeSlots.GetOracle(reader.Victim.Kind), reader.Oracle))
        .Select(slot => new Exploit(reader, CreateAttack((slot, reader.Victim))))
        .FirstOrDefault(exploit => exploit.Attack.Start() is not null);

    private IWiredInstance CreateAttack(params (string, IWiredInstance)[] victims)
    {
        var chains = _self.GetTargets(WellKnownNames.Slots.Chain).Select(chain => (WellKnownNames.Slots.Chain, chain));
        var kind = EconomicRoutes.GetKind<TwapManipulation>();
        return _self.CreateHypothetical(kind, [(TargetSlot, _self), .. chains, .. victims]);
    }

    /// <summary>A reader, and an attack with default parameters that has it in a slot.</summary>
    private sealed record Exploit(PushedReader Reader, IWiredInstance Attack);
}
