using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Testing.Relations;
using YamlDotNet.RepresentationModel;
using static ScenarioGrid.Testing.Connections.ConnectionRelation;
using static ScenarioGrid.Testing.Connections.Events;
using static ScenarioGrid.Testing.Connections.SystemBuilder;

namespace ScenarioGrid.Testing.Connections;

/// <summary>The relations between the runs of one generated system.</summary>
/// <remarks>Each yields an item per comparison: the description of its violation, or null if it holds.</remarks>
internal sealed class EventRelations(Connection connection, GeneratedSystem system)
{
    /// <summary>The share by which a figure may be lower, because the random events of two runs differ.</summary>
    private const double Tolerance = 0.2;

    /// <summary>The same share for a balance, which depends little on chance.</summary>
    private const double BalanceTolerance = 0.01;

    /// <summary>
    /// The least relative change that an event must cause in a price for every consumer to notice it.
    /// </summary>
    private const double VisibleChange = 0.35;

    private static readonly string[] OtherParts = [$"{Consumer}2", $"{Consumer}3", $"{Consumer}4"];

    private readonly ValueRelations _values = new(connection, system);

    private IEnumerable<string> Stoppages =>
        system.EventNames.Where(name => name.StartsWith(Stop, StringComparison.Ordinal));

    private IEnumerable<MeasureSpec> Measures => system.Run(Jump).ListMeasures(Consumer);

    /// <summary>The consumer's losses, without those that are the maximum of a passing state.</summary>
    private IEnumerable<MeasureSpec> Losses =>
        Measures.Where(measure => IsLoss(measure.Port) && measure.Port.Aggregation != Aggregation.Max);

    private bool IsOnChain => connection.Slot.Name == WellKnownNames.Slots.Chain;

    /// <summary>True if the provider only stands for its market, so that its own stoppage must not arrive.</summary>
    private bool ReadsMarketOfOracle =>
        connection.Provider.Family == Family.Oracles && connection.Consumer.IsMarketSlot(connection.Slot.Name);

    private bool ReadsProvider => IsOnChain || connection.Slot.Ports.Any(port => port.Kind == LaneKind.Input);

    private bool UsesGas => connection.Slot.Ports.Any(port => port.Kind == LaneKind.Push && port.Unit == Gas.Info);

    private bool CanSplit => connection.Consumer is { IsAttack: false, Stage: not Stage.Market }
        && connection.Slot.Ports.Any(port => port.Kind == LaneKind.Push)
        && !connection.Consumer.Ports.Any(port => port.IsExclusiveReader);

    public RelationResult Check(ConnectionRelation relation)
    {
        var violations = relation switch
        {
            StoppagesAgree => CompareStoppages(),
            StoppageArrives when ReadsProvider && !ReadsMarketOfOracle =>
                Stoppages.Where(IsVisible).Select(FindMissingEffect),
            TheftArrives when ReadsProvider && system.Has(Theft) => [FindMissingEffect(Theft)],
            HaltStopsMoney when IsOnChain && system.Has(PauseFromStart) => HaltChain(),
            GasIsPaid when UsesGas && system.Has(Congestion) && IsVisible(Congestion) =>
                [FindMissingEffect(Congestion)],
            GradualMoveLosesAsMuch when system.Has(Pause) => FreezeOracle(),
            RunLowersNoLoss when system.Has(Rush) => AddRun(),
            EmptyIsNoBetterThanClosed when system.Has(Theft) => CloseProvider(),
            VictimLossIsDeclared when connection.Consumer.IsAttack => FindVictims(),

            // The waits are the provider's own, so its monitors and guards suffice as consumers.
            QuietTimeLowersNoWait when system.Has(Rush) && connection.Consumer.Stage == Stage.Defence => AddQuietTime(),
            SplitLowersNoLoss when CanSplit => Split(),
            SplitDoesTheWorkOnce when CanSplit && connection.Consumer.IsClientSlot(connection.Slot.Name) => SplitWork(),
            StalePriceHidesNoLoss when ReadsProvider && system.Has(Pause) => _values.StopPrices(),
            LargerFallHidesNoLoss when ReadsProvider => _values.DeepenFall(),
            StoppedDefenderIsAbsent when system.Has(PauseFromStart) => StopDefenders(),
            _ => [],
        };
        return RelationResult.From([.. violations], "The system lacks the event.");
    }

    private static bool IsLoss(PortInfo port) => port is { HasExposure: true, IsLossOrForcedTransfer: false }
        or { IsLoss: true } or { Name: WellKnownNames.Ports.VictimLoss };

    /// <summary>Returns the change below which two figures count as equal.</summary>
    public static double GetResolution(PortInfo port) => port.Unit == Usd.Info || port.Unit == Token.Info ? 1e4 : 0.01;

    private static string? FindLower(PortInfo port, Figure actual, Figure floor, double tolerance = Tolerance) =>
        floor.Value > 0 && actual.Value < (1 - tolerance) * floor.Value - GetResolution(port)
            ? $"{actual}, but {floor}."
            : null;

    private static IEnumerable<string?> FindLower(
        IEnumerable<MeasureSpec> all, Observation actual, Observation floor) =>
        all.Where(measure => floor[measure].Value > GetResolution(measure.Port))
            .Select(measure => FindLower(measure.Port, actual[measure], floor[measure]));

    /// <summary>Returns false for an event that hardly changes the price of an oracle or of gas.</summary>
    private bool IsVisible(string name)
    {
        var price = name == Congestion ? "gasPrice" : WellKnownNames.Ports.Price;
        var concernsPrice = name == Congestion || connection.Provider.Stage == Stage.Oracle;
        if (!concernsPrice || connection.Provider.FindPort(price) is null)
        {
            return true;
        }

        var usual = system.Run(Jump).GetFinal(Provider, price).Value;
        var ratio = system.Run(Jump, name).GetFinal(Provider, price).Value / usual;
        return Math.Abs(ratio - 1) > VisibleChange;
    }

    private string? FindMissingEffect(string name)
    {
        bool Responds(MeasureSpec measure) =>
            !system.Run(Jump, name)[measure].Value.Equals(system.Run(Jump)[measure].Value);

        return Measures.Any(Responds) || !Measures.Any() ? null : $"No measure of the consumer responds to {name}.";
    }

    private IEnumerable<string?> CompareStoppages()
    {
        var runs = Stoppages.Skip(1).Any() ? Stoppages.Select(name => system.Run(Jump, name)).ToList() : [];
        foreach (var measure in Measures.Where(measure => runs.Count > 0 && measure.Port.Goal is not null))
        {
            var calm = system.Run(Jump)[measure];
            var strongest = runs.Select(run => run[measure]).MaxBy(figure => Math.Abs(figure.Value - calm.Value));
            var effect = strongest.Value - calm.Value;
            if (Math.Abs(effect) > Tolerance * Math.Abs(calm.Value) + GetResolution(measure.Port))
            {
                var weakest = runs.Select(run => run[measure]).MinBy(figure => (figure.Value - calm.Value) / effect);
                var differs = (weakest.Value - calm.Value) / effect < 0.5;
                yield return differs ? $"{calm} and {strongest}, but {weakest}." : null;
            }
        }
    }

    private IEnumerable<string?> HaltChain()
    {
        var flows = system.Run(Jump, PauseFromStart).ListMoved(Consumer).Zip(system.Run(Jump).ListMoved(Consumer));
        return flows.Where(flow => flow.First.Value != 0 || flow.Second.Value != 0)
            .Select(flow => flow.First.Value == 0 ? null : $"{flow.First}.");
    }

    private IEnumerable<string?> FreezeOracle()
    {
        var oracles = system.GetInstance(Consumer).Slots.Values.SelectMany(names => names)
            .Where(name => system.GetInstance(name).Kind.Stage == Stage.Oracle);
        string[] pauses = oracles.SequenceEqual([Provider]) ? [Pause, ShortPause] : [];
        return pauses.SelectMany(pause => FindLower(Losses, system.Run(Slide, pause), system.Run(Jump, pause)));
    }

    private IEnumerable<string?> AddRun()
    {
        var calm = system.Run(Jump);
        var run = system.Run(Jump, Rush);

        double GetPaidOut(bool isEarly) =>
            Math.Max(run.GetOutflow(Provider, isEarly) - calm.GetOutflow(Provider, isEarly), 0);
        static Figure AddPayout(Figure figure, double paid) => figure.Add(paid, $"{figure.Subject} plus the payouts");

        foreach (var input in connection.Slot.Ports.Where(port => port.Kind == LaneKind.Input && port.Unit == Usd.Info))
        {
            var prize = AddPayout(run.GetEarlyInput(input.Name), GetPaidOut(isEarly: true));
            yield return FindLower(input, prize, calm.GetEarlyInput(input.Name), BalanceTolerance);
        }

        // An attack takes less if more has left, so the total outflow can hide what the run paid.
        var paidOut = Math.Max(GetPaidOut(isEarly: true), GetPaidOut(isEarly: false));
        foreach (var loss in Losses.Where(measure => measure.Port.Unit == Usd.Info))
        {
            var inRun = AddPayout(system.Run(Jump, Theft, Rush)[loss], paidOut);
            yield return FindLower(loss.Port, inRun, system.Run(Jump, Theft)[loss]);
        }
    }

    private IEnumerable<string?> CloseProvider()
    {
        if (connection.Provider.IndexOf("pauseTime") < 0 || connection.Provider.FindPort("knownBacking") is null)
        {
            return [];
        }

        Observation Rob(string pause)
        {
            var setting = $"{Provider}.pauseTime={pause}";
            return new GeneratedSystem(Restatements.Set(system.Campaign, setting), setting).Run(Jump, Theft);
        }

        var reopened = Rob("1s");
        var isEmpty = reopened.GetFinal(Provider, "knownBacking").Value < BalanceTolerance;
        var harms = Measures.Where(measure => IsLoss(measure.Port) || measure.Port.IsEvent);
        return isEmpty ? FindLower(harms, reopened, Rob("none")) : [];
    }

    private IEnumerable<string?> StopDefenders()
    {
        var defenders = Setups.Defenders.Where(defender => defender.Slot == connection.Slot.Name
            && connection.Consumer.IndexOf(defender.Removal.Split('=')[0]) >= 0);
        foreach (var (_, removal, loss, threats) in defenders)
        {
            static Campaign Set(Campaign campaign, string key) => Restatements.Set(campaign, $"{Consumer}.{key}");
            var threatened = threats.Aggregate(system.Campaign, Set);
            var stopped = new GeneratedSystem(threatened).Run(Jump, PauseFromStart);
            var removed = new GeneratedSystem(Set(threatened, removal), removal).Run(Jump);
            foreach (var violation in FindLower(Measures.Where(measure => measure.Port.Name == loss), stopped, removed))
            {
                yield return violation;
            }
        }
    }

    private IEnumerable<string?> FindVictims()
    {
        var run = system.Run(Jump, Theft);
        var victims = system.Campaign.Instances.Where(instance => !instance.Kind.IsAttack);
        var declared = victims.SelectMany(instance => run.ListMeasures(instance.Name))
            .Where(measure => measure.Port.IsLoss && measure.Port.Unit == Usd.Info);
        var total = new Figure("The victims' total loss", run.Name, declared.Sum(loss => Math.Max(run[loss].Value, 0)));
        return Measures.Where(loss => loss.Port.Name == WellKnownNames.Ports.VictimLoss && run[loss].Value > 0)
            .Select(loss => FindLower(loss.Port, total, run[loss]));
    }

    private IEnumerable<string?> AddQuietTime()
    {
        var run = system.Run(Jump, Rush, Quiet);
        var waits = run.ListMeasures(Provider)
            .Where(measure => measure.Port is { Aggregation: Aggregation.Mean } && measure.Port.Unit == Second.Info);
        foreach (var wait in waits)
        {
            var usual = system.Run(Jump).GetEarlier(wait).Value;
            var earlier = run.GetEarlier(wait).Add(-usual, $"The earlier rise of {wait.Name}");
            if (earlier.Value > BalanceTolerance * usual)
            {
                yield return FindLower(wait.Port, run[wait].Add(-usual, $"The final rise of {wait.Name}"), earlier);
            }
        }
    }

    private IEnumerable<string?> Split()
    {
        var losses = Losses.Where(loss => loss.Port.Unit == Usd.Info).ToList();
        if (losses.Count == 0)
        {
            return [];
        }

        var parts = RunInParts(Jump);
        var whole = system.Run(Jump);
        Figure Sum(MeasureSpec loss)
        {
            var others = OtherParts.SelectMany(parts.ListMeasures).Where(other => other.Port.Name == loss.Port.Name);
            return parts[loss].Add(others.Sum(other => parts[other].Value), $"The total of {loss.Name}");
        }

        // The parts draw other random numbers, which can decide a small part of the loss.
        var material = Tolerance / 2 * losses.Max(loss => whole[loss].Value);
        return losses.Where(loss => whole[loss].Value > material)
            .Select(loss => FindLower(loss.Port, Sum(loss), whole[loss]));
    }

    private IEnumerable<string?> SplitWork()
    {
        var losses = system.Run(Jump).ListMeasures(Provider).Where(measure => IsLoss(measure.Port));
        return FindLower(losses, RunInParts(Slide), system.Run(Slide));
    }

    private Observation RunInParts(string move)
    {
        var split = Restatements.Split(StateSize(), Consumer, OtherParts);
        return new GeneratedSystem(split, $"the consumer in {OtherParts.Length + 1} parts").Run(move);
    }

    /// <summary>Returns the campaign with the consumer's main amounts stated, so that a split divides them.</summary>
    private Campaign StateSize()
    {
        var consumer = system.GetInstance(Consumer);
        var inactive = consumer.Kind.GetInactive(consumer.Values).Select(entry => entry.Parameter);
        var main = consumer.Kind.Type.GetCustomAttributes(inherit: true).OfType<MainParametersAttribute>()
            .SelectMany(attribute => attribute.Names).Except(inactive).ToList();
        var document = new CampaignDocument(system.Campaign);
        var keys = ((YamlMappingNode)document.Instances[Consumer]).Children;
        foreach (var (parameter, value) in consumer.Kind.Parameters.Zip(consumer.Values))
        {
            var isAmount = StatedValue.IsAmount(parameter.Unit) && value is > 0 and < Quantity.None;
            if (isAmount && main.Contains(parameter.Name))
            {
                keys[parameter.Name] = QuantityFormat.Exact(value, parameter.Unit!);
            }
        }

        return document.Load();
    }
}
