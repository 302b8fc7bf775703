using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The attack routes and the exact figures of all instances in one configuration.</summary>
public sealed record ConfigurationExposure(IReadOnlyList<InstanceRoute> Routes, IReadOnlyList<FigureValue> Figures)
{
    /// <summary>Computes the routes and the figures.</summary>
    /// <param name="analysis">The configuration.</param>
    /// <param name="needsFigures">Selects the kinds whose figures are computed. Null selects all.</param>
    public static ConfigurationExposure Compute(ExactAnalysis analysis, Func<ComponentKind, bool>? needsFigures = null)
    {
        var routes = new List<InstanceRoute>();
        var figures = new List<FigureValue>();
        foreach (var instance in analysis.Instances)
        {
            var name = instance.Name;
            routes.AddRange(analysis.GetRoutes(name).Select(route => new InstanceRoute(name, route)));
            if (needsFigures is null || needsFigures(instance.Kind))
            {
                figures.AddRange(analysis.GetFigures(name).Select(item => new FigureValue(name, item, item.Compute())));
            }
        }

        return new ConfigurationExposure(routes, figures);
    }
}
