using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Reuse;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The numbers that the started instances of a case give. They are stored, because a start is slow.</summary>
/// <param name="settings">The settings of the case.</param>
/// <param name="store">The store.</param>
/// <param name="key">The key of the case, or null to store nothing.</param>
/// <param name="getPlan">Returns the plan of the case's <see cref="SimulationInput"/>.</param>
internal sealed class StoredFacts(
    double[] settings, SimulationStore store, SimulationKey? key, Func<ScenarioPlan> getPlan)
{
    private CaseFigures Figures => field ??= new CaseFigures(getPlan(), settings);

    /// <inheritdoc cref="CaseFigures.GetValue"/>
    public double? GetFigure(FigureTerm term)
    {
        var value = GetOrAdd(term, () => Figures.GetValue(term) ?? double.NaN);
        return double.IsNaN(value) ? null : value;
    }

    /// <summary>Returns a stored number, or computes it.</summary>
    /// <param name="question">All that the number depends on, apart from the case.</param>
    /// <param name="compute">Computes the number from the plan of the case's <see cref="SimulationInput"/>.</param>
    public double GetOrAdd(object question, Func<double> compute)
    {
        if (key?.AddFact(question) is not { } own)
        {
            return compute();
        }

        if (store.Find(own) is [var stored])
        {
            return stored;
        }

        var value = compute();
        store.Add(own, [value]);
        return value;
    }

    /// <summary>Returns instances of the case that have been started in all named cases together.</summary>
    public Instance[] Start() => CaseExposure.Start(getPlan().Campaign, settings);
}
