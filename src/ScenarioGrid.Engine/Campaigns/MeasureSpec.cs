using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>A measure of the scenario: a port aggregated over time into one number per path.</summary>
/// <param name="Name">The name, in the form "instance.port".</param>
/// <param name="Instance">Position of the instance in tick order.</param>
/// <param name="Port">The measured port.</param>
public sealed record MeasureSpec(string Name, int Instance, PortInfo Port)
{
    /// <summary>The index of the named case in which the port is read. Each term of a sum has its own.</summary>
    public int Case { get; init; }

    /// <summary>The name without its case. Only the first case in which the instance takes part omits it.</summary>
    public string BaseName
    {
        get => field ?? Name;
        init;
    }

    /// <summary>Index of the measured lane, for a port that has one lane per instance of a list slot.</summary>
    public int Item { get; init; }

    /// <summary>The declared name of that list item. A substitute instance may list it at another index.</summary>
    public string? ListItemName { get; init; }

    /// <summary>
    /// The reference to a slot, such as "vaults.oracle", whose instance is measured. The instance may vary by
    /// configuration.
    /// </summary>
    public string? Slot { get; init; }

    /// <summary>
    /// Indices of the measures that a sum adds up on each path. None of them is itself a sum. Empty for a measure that
    /// is read directly from a port.
    /// </summary>
    public IReadOnlyList<int> Terms { get; init; } = [];

    /// <summary>The coefficient of each term.</summary>
    public IReadOnlyList<double> Factors { get; init; } = [];

    /// <summary>Parameters that a sum also adds, each times its price, such as the capital of a fund.</summary>
    public IReadOnlyList<PricedParameter> PricedParameters { get; init; } = [];

    /// <summary>The constant that a sum also adds, in base units.</summary>
    public double Offset { get; init; }

    /// <summary>The exact figure that the measure is, as the scenario writes it, or null if it is simulated.</summary>
    public ExactFigure? Figure { get; init; }

    /// <summary>The exact figures that a sum also adds. An exact figure has itself as its only term.</summary>
    public IReadOnlyList<FigureTerm> FigureTerms { get; init; } = [];

    /// <summary>True for an exact figure that another instance has too, so that its label needs the owner.</summary>
    internal bool IsFigureShared { get; init; }

    /// <summary>The worst value over time that is measured in place of the port's usual value, or null.</summary>
    internal PortPeak? Extreme { get; init; }

    /// <summary>True if the measure includes the loss that <see cref="FreeCredit"/> finds.</summary>
    internal bool CountsFreeCredit { get; init; }

    /// <summary>The horizons of which the worst counts, or null to read the measure at the end only.</summary>
    internal WorstHorizon? WorstHorizon { get; init; }

    /// <summary>True for a sum, which has no lane of its own. An exact figure counts as a sum.</summary>
    public bool IsSum => Terms.Count + PricedParameters.Count + FigureTerms.Count > 0;

    /// <summary>True for a theft or bad debt, as opposed to a running cost or a part of another loss.</summary>
    public bool IsMainLoss => this is { IsSum: false, Slot: null, Port: { IsLoss: true, IsRunningLoss: false } };

    /// <summary>True for an exact figure, and for a sum of figures without a simulated term.</summary>
    public bool IsExact => FigureTerms.Count > 0 && Terms.Count == 0;

    /// <summary>True for the value of a parameter, which only a limit can name.</summary>
    public bool IsSetting => Figure is { IsSetting: true };

    /// <summary>Returns the directly measured terms of a sum, or the measure itself if it is not a sum.</summary>
    /// <param name="ownIndex">The index of this measure.</param>
    public IReadOnlyList<int> GetMeasuredTerms(int ownIndex)
    {
        WorkBudget.Check();
        return IsSum ? Terms : [ownIndex];
    }
}
