using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The order in which the instances of a scenario quote and step within a tick.</summary>
/// <remarks>
/// Instances step stage by stage. Markets, oracles, rules and quoting protocols are ordered by their inputs
/// within their stage, so that a chain of derived prices has no lag. See <see cref="QuotingComponent"/> for the order
/// of quotes.
/// </remarks>
internal sealed class TickOrder
{
    private readonly IReadOnlyList<InstanceSpec> _instances;
    private readonly IReadOnlyList<Wire> _inputs;

    /// <summary>For each instance, the length of the longest chain of prices of its stage that leads to it.</summary>
    private readonly int[] _depths;

    public TickOrder(IReadOnlyList<InstanceSpec> instances, IReadOnlyList<Wire> inputs)
    {
        _instances = instances;
        _inputs = inputs;
        _depths = new int[instances.Count];
        (int Source, int Reader)[] links = [.. inputs.Select(w => (Source: w.From.Instance, Reader: w.To.Instance))
            .Where(l => IsOrdered(l.Source, l.Reader)).Distinct()];

        // Prices that depend on each other have no order, so the links of a cycle are ignored.
        var readers = links.ToLookup(l => l.Source, l => l.Reader);
        links = [.. links.Where(l => !Graph.Reach([l.Reader], source => readers[source]).Contains(l.Source))];
        for (var isSettled = false; !isSettled;)
        {
            isSettled = true;
            foreach (var (source, reader) in links.Where(l => _depths[l.Reader] <= _depths[l.Source]))
            {
                _depths[reader] = _depths[source] + 1;
                isSettled = false;
            }
        }
    }

    /// <summary>Returns true if the reader of a wire must get a copy of its source from before the tick.</summary>
    public bool IsDelayed(Wire wire) =>
        ReadsClose(wire) || GetStepOrder(wire.From.Instance) == GetStepOrder(wire.To.Instance);

    /// <summary>Returns the phases of a tick in order.</summary>
    public IReadOnlyList<TickPhase> GetPhases(IReadOnlyList<Wire> pushes)
    {
        var depth = new SharedDepth(_instances, pushes);
        var isCloseRead = _inputs.Any(w => ReadsClose(w) && GetStage(w.From.Instance) != Stage.Venue);
        return
        [
            .. GetSteps(Stage.Market, Stage.Governance),
            .. GetQuotes(PhaseAction.Quote, Stage.Balancer, Stage.Venue),
            .. GetSteps(Stage.Oracle, Stage.Oracle),
            .. GetQuotes(PhaseAction.Quote, Stage.Protocol, Stage.Protocol),
            .. AddClaims([.. GetSteps(Stage.Protocol, Stage.Venue)], depth),
            .. isCloseRead ? GetQuotes(PhaseAction.QuoteClose, Stage.Balancer, Stage.Route) : [],
            .. GetSteps(Stage.Defence, Stage.Defence),
            .. GetSettlement(pushes),
            .. GetSteps(Stage.Rule, Stage.Rule),
        ];
    }

    /// <summary>Returns the phase in which instances see what insurers have just paid, if any is insured.</summary>
    private TickPhase[] GetSettlement(IReadOnlyList<Wire> pushes)
    {
        bool IsPayment(Wire wire) => GetStage(wire.From.Instance) == Stage.Defence
            && _instances[wire.To.Instance].Kind is { Stage: < Stage.Defence } kind
            && kind.Ports[wire.To.Port].Property.DeclaringType == typeof(InsuranceCover)
            && kind.Type.IsAssignableTo(typeof(ICoverRecipient));

        var insured = pushes.Where(IsPayment).Select(wire => wire.To.Instance).Distinct().Order().ToList();
        return insured.Count == 0 ? [] : [new TickPhase(PhaseAction.SettleCover, [.. insured])];
    }

    /// <summary>Precedes each step of claimants by claims that flow to the venues, and totals that flow back.</summary>
    private IEnumerable<TickPhase> AddClaims(TickPhase[] steps, SharedDepth depth)
    {
        static TickPhase Select(TickPhase step, PhaseAction action, IReadOnlySet<int> instances) =>
            new(action, [.. step.Instances.Where(instances.Contains)]);

        List<TickPhase> phases = [];
        foreach (var (index, step) in steps.Index())
        {
            WorkBudget.Check();
            if (depth.Claimants.Overlaps(step.Instances))
            {
                var later = steps.Skip(index + 1).ToList();
                phases.Add(Select(step, PhaseAction.ClaimDepth, depth.Claimants));
                phases.AddRange(later.Select(next => Select(next, PhaseAction.PassClaims, depth.Relays)));
                later.Reverse();
                phases.AddRange(later.Select(next => Select(next, PhaseAction.PublishClaims, depth.Providers)));

                // Chains have already stepped, and only add up the claims on their blocks.
                var chains = depth.FindProviders(step.Instances.ToHashSet())
                    .Where(chain => GetStage(chain) < Stage.Protocol);
                phases.Add(new TickPhase(PhaseAction.PublishClaims, [.. chains.Order()]));
            }

            phases.Add(step);
        }

        return phases.Where(phase => !phase.Instances.IsEmpty);
    }

    private Stage GetStage(int instance) => _instances[instance].Kind.Stage;

    private bool IsQuoting(int instance) => _instances[instance].Kind.IsQuoting;

    private bool IsOrdered(int source, int reader) => GetStage(source) == GetStage(reader)
        && (GetStage(source) is Stage.Market or Stage.Oracle or Stage.Rule || (IsQuoting(source) && IsQuoting(reader)));

    private bool ReadsClose(Wire wire) => GetStage(wire.From.Instance) > Stage.Protocol && IsQuoting(wire.From.Instance)
        && _instances[wire.To.Instance].Kind.Ports[wire.To.Port].ReadsClosingValue;

    /// <summary>Returns a sort key. Quoting instances step last in their stage, and after their readers.</summary>
    private (Stage Stage, int Rank) GetStepOrder(int instance) =>
        (GetStage(instance), IsQuoting(instance) ? int.MaxValue - _depths[instance] : _depths[instance]);

    private IEnumerable<int> GetInstances(Stage first, Stage last) =>
        Enumerable.Range(0, _instances.Count).Where(i => GetStage(i) >= first && GetStage(i) <= last);

    private IEnumerable<TickPhase> GetSteps(Stage first, Stage last) => GetInstances(first, last)
        .GroupBy(GetStepOrder).OrderBy(g => g.Key).Select(g => new TickPhase(PhaseAction.Step, [.. g]));

    /// <summary>Returns phases in the reverse order of the steps, because prices flow against the orders.</summary>
    private IEnumerable<TickPhase> GetQuotes(PhaseAction action, Stage first, Stage last) => GetInstances(first, last)
        .Where(IsQuoting).GroupBy(GetStepOrder).OrderByDescending(g => g.Key)
        .Select(g => new TickPhase(action, [.. g]));
}
