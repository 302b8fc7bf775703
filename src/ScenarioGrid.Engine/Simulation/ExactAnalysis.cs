using System.Collections.Concurrent;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The exact figures and attack routes of a system in one configuration. Nothing is simulated.</summary>
public sealed class ExactAnalysis
{
    private readonly Dictionary<string, WiredInstance> _views;
    private readonly ConcurrentDictionary<string, IReadOnlyList<AttackRoute>> _routes = [];

    /// <summary>Analyses instances at their own values. A slot that names any other instance counts as empty.</summary>
    public ExactAnalysis(params IReadOnlyList<InstanceSpec> instances)
        : this(instances, correlations: [], stress: null)
    {
    }

    /// <summary>Analyses a campaign with the values, slots and substitutes that some settings select.</summary>
    /// <param name="plan">The plan of the campaign.</param>
    /// <param name="settings">
    /// The settings of a cell, which those of a stress case may follow. Without any, the scenario applies as written.
    /// </param>
    public ExactAnalysis(ScenarioPlan plan, double[] settings)
        : this(plan, settings, stress: null)
    {
    }

    /// <summary>Analyses a case in a stressed state, or at its start if that is null.</summary>
    internal ExactAnalysis(ScenarioPlan plan, double[] settings, StressedState? stress)
        : this(Configure(plan, settings), plan.GetCorrelations(settings), stress)
    {
    }

    private ExactAnalysis(IReadOnlyList<InstanceSpec> instances, CorrelationSpec[] correlations, StressedState? stress)
    {
        _views = WiredInstance.Connect(instances, system => InitialState.Start(system, correlations, stress: stress));
        foreach (var (name, view) in _views)
        {
            view.Downtime = stress?.GetDowntime(name) ?? 0;
        }

        Instances = [.. instances.Select(instance => _views[instance.Name])];
    }

    /// <summary>All instances, in the given order or in tick order.</summary>
    public IReadOnlyList<IWiredInstance> Instances { get; }

    /// <summary>Returns the figures of an instance, without computing them. Most kinds have none.</summary>
    public IEnumerable<ExactFigure> GetFigures(string instance) =>
        _views[instance] is { Kind.HasExactFigures: true } view
            ? ((IExactFigures)view.Parameters).GetFigures(view)
            : [];

    /// <summary>Returns the figures of an instance's kind, and then those by which a limit accepts its routes.
    /// </summary>
    public IEnumerable<ExactFigure> GetLimitableFigures(string instance)
    {
        IEnumerable<AttackRoute> List() => GetRoutes(instance);
        ExactFigure[] ofRoutes = _views[instance].Kind.HasAttackRoutes
            ? [ExactFigure.ForAnnualLoss(List), ExactFigure.ForPricedLoss(List)]
            : [];
        return GetFigures(instance).UnionBy(ofRoutes, figure => figure.Name);
    }

    /// <summary>Returns a figure or a numeric setting of an instance, or null if it has none of that name.</summary>
    public ExactFigure? FindFigure(string instance, string name) =>
        GetLimitableFigures(instance).FirstOrDefault(figure => figure.Name == name)
        ?? ExactFigure.ForSetting(_views[instance], name);

    /// <summary>Returns the routes against an instance. Most kinds have none.</summary>
    public IReadOnlyList<AttackRoute> GetRoutes(string instance) =>
        _views[instance] is { Kind.HasAttackRoutes: true } view
            ? _routes.GetOrAdd(instance, _ => [.. ((IAttackRoutes)view.Parameters).GetRoutes(view)])
            : [];

    private static List<InstanceSpec> Configure(ScenarioPlan plan, double[] settings)
    {
        var instances = new List<InstanceSpec>();
        var axes = plan.Axes.Take(settings.Length).SelectMany(axis => axis.Members).ToList();
        foreach (var (index, spec) in plan.WiringVariants.ResolveSubstitutes(settings).Index())
        {
            var varied = axes.Where(axis => plan.FindParameter(axis, spec, settings) >= 0).Select(axis => axis.Field);
            instances.Add(spec with
            {
                Values = plan.GetParameterValues(index, settings),
                WrittenParameters = [.. spec.WrittenParameters.Union(varied)],
            });
        }

        return instances;
    }
}
