using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Attacks;
using ScenarioGrid.Models.Parts.Routes;

namespace ScenarioGrid.Models.Oracles;

/// <summary>
/// The attack routes through an oracle that reads a venue's price, priced by <see cref="TwapManipulation"/>.
/// </summary>
/// <remarks>
/// There is a route for each staged attack, and for each other lender or exchange that the attack can exploit, directly
/// or through other oracles. The amount is unknown for any other reader, but at most the funds that it exposes.
/// One more route stands for all readers without such funds. A lender that lends the priced asset against another one
/// has a further route, in which the attacker pushes the price down and borrows that asset.
/// </remarks>
internal static class ManipulationRoutes
{
    private const string Name = "false price";
    private const string TargetSlot = "target";
    private const string LenderSlot = "lending";
    private const string VenueSlot = "venue";
    private const string Defaults = "Priced with the defaults of twap-manipulation.";
    private const string NotStaged = "No attack simulates this loan, so only a higher cost or less cash closes it.";

    private static readonly string[] VictimSlots = [LenderSlot, "perpetuals"];

    /// <summary>Returns the routes through an oracle.</summary>
    public static IEnumerable<AttackRoute> List(IWiredInstance self)
    {
        var staged = EconomicRoutes.FindStaged<TwapManipulation>(self, TargetSlot).ToList();
        var routes = staged.ConvertAll(attack => DescribeStaged(self, attack));
        List<string> otherReaders = [];
        foreach (var reader in FindVictims(self).Where(reader => !staged.Exists(attack => Exploits(attack, reader))))
        {
            if (FindUnstaged(self, reader, oracle: self, passThrough: 1) is { } route)
            {
                routes.Add(route);
            }
            else
            {
                otherReaders.Add(reader.Name);
            }
        }

        routes.AddRange(ListFollowers(self).SelectMany(follower => ListThroughFollower(self, follower)));
        routes.AddRange(ListUnderpricedLoans(self));
        if (otherReaders.Count > 0 || routes.Count == 0)
        {
            var route = Describe(Name, ManipulationQuote.FindWithoutVictim(CreateAttack(self)));
            var reason = otherReaders.Count > 0
                ? $"The loss through {string.Join(", ", otherReaders)} is not estimated."
                : "No protocol in this configuration reads the oracle.";
            routes.Add(route.WithNote(reason));
        }

        return routes;
    }

    /// <summary>Returns the oracles that follow a pushed one, directly or through others.</summary>
    private static List<Follower> ListFollowers(IWiredInstance self)
    {
        List<Follower> found = [new(self, PassThrough: 1)];
        for (var next = 0; next < found.Count; next++)
        {
            var (source, share) = found[next];
            var readers = FindVictims(source).Where(reader => !found.Exists(known => known.Oracle.Name == reader.Name));
            var followers = readers.Select(reader => new Follower(reader, share * GetPassThrough(source, reader)));
            found.AddRange([.. followers.Where(follower => follower.PassThrough > 0)]);
        }

        return found[1..];
    }

    /// <summary>Returns the unstaged routes to the readers of an oracle that follows a pushed one.</summary>
    private static IEnumerable<AttackRoute> ListThroughFollower(IWiredInstance self, Follower follower)
    {
        var staged = self.ListSystem().Where(target => MovesWith(self, target))
            .SelectMany(target => EconomicRoutes.FindStaged<TwapManipulation>(target, TargetSlot)).ToList();
        return FindVictims(follower.Oracle)
            .Where(reader => !staged.Exists(attack => Exploits(attack, reader)))
            .Select(reader => FindUnstaged(self, reader, follower.Oracle, follower.PassThrough))
            .OfType<AttackRoute>();
    }

    /// <summary>Returns the routes on which the asset is borrowed at a low price.</summary>
    private static IEnumerable<AttackRoute> ListUnderpricedLoans(IWiredInstance self)
    {
        foreach (var (oracle, passThrough) in ListFollowers(self).Prepend(new(self, PassThrough: 1)))
        {
            foreach (var lender in FindVictims(oracle))
            {
                if (FindBook(lender) is { } book
                    && UnderpricedLoan.Find(book, asset => Prices(oracle, lender, asset), passThrough) is { } loan
                    && ManipulationQuote.Find(CreateAttack(self), loan) is { } quote)
                {
                    var route = Describe($"low price of a loan at {lender.Name}", quote).WithNote(NotStaged);
                    yield return (route with { Harms = [.. ListHarms(lender, route.Takes)] }).WithInsurers(lender);
                }
            }
        }
    }

    /// <summary>Returns the book of a lender, or null.</summary>
    public static PositionBook? FindBook(IWiredInstance reader) =>
        (reader.Parameters as IDataDependentParameters)?.GetBook();

    /// <summary>Returns true if a lender with several assets values one of them by an oracle.</summary>
    private static bool Prices(IWiredInstance oracle, IWiredInstance lender, BookAsset asset) =>
        EconomicRoutes.Names(lender, $"{FactorPricing.OraclesKey}.{asset.Factor}", oracle);

    /// <summary>Returns the share of a push that another oracle follows, or 0 for any other reader.</summary>
    private static double GetPassThrough(IWiredInstance self, IWiredInstance reader)
    {
        if (reader.Parameters is not CompositeOracle.Parameters composite)
        {
            // An oracle of any other kind, including a plugin's, is assumed to pass on the whole move.
            var isOracle = reader.Kind.Family == Family.Oracles;
            return isOracle && reader.Kind.FindPort(WellKnownNames.Ports.Price) is not null ? 1 : 0;
        }

        var sources = reader.GetTargets("sources");
        if (composite.Rule != CompositeOracle.Rule.Median)
        {
            return sources[0].Name == self.Name ? 1 : 0;
        }

        // The median of an even number of sources is the mean of the middle two.
        var moved = sources.Count(source => MovesWith(source, self));
        return (2 * moved - sources.Count) switch
        {
            > 0 => 1,
            0 => 0.5,
            _ => 0,
        };
    }

    /// <summary>Returns true for a pushed oracle, and for one that averages its venue for at most as long.</summary>
    private static bool MovesWith(IWiredInstance oracle, IWiredInstance pushed) => oracle.Name == pushed.Name
        || (FindAveragingTime(oracle) <= FindAveragingTime(pushed)
            && oracle.GetTargets(VenueSlot).SequenceEqual(pushed.GetTargets(VenueSlot)));

    private static double? FindAveragingTime(IWiredInstance oracle) => oracle.Parameters switch
    {
        TwapOracle.Parameters => oracle.FindValue("window"),
        EmaOracle.Parameters => oracle.FindValue("halfLife"),
        _ => null,
    };

    private static IEnumerable<IWiredInstance> FindVictims(IWiredInstance oracle) =>
        EconomicRoutes.FindReaders(oracle).Where(reader => !reader.Kind.IsAttack && reader.Kind.Stage < Stage.Defence);

    /// <summary>Returns the route to a reader, or null if it exposes no funds or the push has no price.</summary>
    private static AttackRoute? FindUnstaged(
        IWiredInstance self, IWiredInstance victim, IWiredInstance oracle, double passThrough)
    {
        var name = $"{Name} at {victim.Name}";
        AttackRoute route;
        if (QuoteAgainst(self, victim, oracle, passThrough) is { } quote)
        {
            route = Describe(name, quote).WithNote(Defaults);
        }
        else if (FindExposure(victim, oracle) is { } exposure
            && ManipulationQuote.FindWithoutVictim(CreateAttack(self)) is { } push)
        {
            route = Describe(name, push).WithNote("The loss is not estimated.") with { MaxTakes = exposure };
        }
        else
        {
            return null;
        }

        return (route with { Harms = [.. ListHarms(victim, route.Takes ?? route.MaxTakes)] }).WithInsurers(victim);
    }

    /// <summary>Returns the largest loss if a collateral that an oracle prices fails, or else all exposure.</summary>
    private static double? FindExposure(IWiredInstance reader, IWiredInstance oracle)
    {
        var assets = FindBook(reader)?.Assets ?? [];
        var priced = assets.Where(asset => Prices(oracle, reader, asset)).Select(asset => asset.Name).ToHashSet();
        var figures = (reader.Parameters as IExactFigures)?.GetFigures(reader) ?? [];
        var failures = figures.Where(figure => figure.FailedAsset is { } asset && priced.Contains(asset));
        return failures.Max(figure => figure.Compute()) ?? reader.Start()?.GetExposure(loss: null, horizon: 0);
    }

    private static AttackRoute DescribeStaged(IWiredInstance self, IWiredInstance attack)
    {
        var quote = ManipulationQuote.Find(attack);
        var victims = VictimSlots.SelectMany(attack.GetTargets).ToList();
        var route = Describe($"{Name} by {attack.Name}", quote) with
        {
            Harms = [.. victims.SelectMany(victim => ListHarms(victim, quote?.Gain))],
            HasDefence = quote is { NeedsProposals: true } || victims.Append(self).Any(RouteDeclarations.CanBePaused),
        };
        return victims.Aggregate(route, RouteDeclarations.WithInsurers).WithAttacks([attack]);
    }

    /// <summary>Returns the losses of a victim, without those that its insurance fund would prevent.</summary>
    public static IEnumerable<string> ListHarms(IWiredInstance victim, double? takes)
    {
        var isInsured = victim.FindValue("initialInsuranceFund") >= takes;
        var prevented = isInsured ? victim.Kind.Ports.SelectMany(port => port.PaidFrom?.Remainders ?? []) : [];
        return AttackRoute.ListLosses(victim).Except(prevented.Select(loss => $"{victim.Name}.{loss}"));
    }

    /// <summary>Returns true if an attack covers a reader. Only a raised price allows a loan that is too large.
    /// </summary>
    private static bool Exploits(IWiredInstance attack, IWiredInstance reader)
    {
        var isUpward = attack.Parameters is TwapManipulation.Parameters { TargetMultiple.Value: > 1 };
        return VictimSlots.Any(slot => EconomicRoutes.Names(attack, slot, reader) && (isUpward || slot != LenderSlot));
    }

    /// <summary>Returns the best push against a reader, or null if it fits no slot of the attack.</summary>
    private static ManipulationQuote? QuoteAgainst(
        IWiredInstance self, IWiredInstance reader, IWiredInstance oracle, double passThrough)
    {
        // A lender with several assets has this slot only for the asset that attackers pledge.
        if (!EconomicRoutes.Names(reader, "oracle", oracle))
        {
            return null;
        }

        var quotes = VictimSlots.Select(slot => CreateAttack(self, (slot, reader)))
            .Select(attack => ManipulationQuote.Find(attack, ("passThrough", passThrough)));
        return quotes.FirstOrDefault(quote => quote is not null);
    }

    private static IWiredInstance CreateAttack(IWiredInstance self, params (string, IWiredInstance)[] victims)
    {
        var chains = self.GetTargets(WellKnownNames.Slots.Chain).Select(chain => (WellKnownNames.Slots.Chain, chain));
        var kind = EconomicRoutes.GetKind<TwapManipulation>();
        return self.CreateHypothetical(kind, [(TargetSlot, self), .. chains, .. victims]);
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
            Takes = quote.Gain > 0 ? quote.Gain : null,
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

    /// <summary>An oracle, and the share of a push that it follows.</summary>
    private sealed record Follower(IWiredInstance Oracle, double PassThrough);
}
