using System.Collections.Immutable;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>The formulas of one instance of the kind <c>rule</c>, compiled for a machine with registers.</summary>
/// <remarks>The first registers hold the parameters. A register has one value for each path.</remarks>
public sealed record RuleProgram
{
    /// <summary>The name of the parameter that is the length of a step.</summary>
    public const string Every = "every";

    /// <summary>The most work in one tick, as size times steps. A run can stop only between ticks.</summary>
    public const double MaxWorkPerTick = 4e6;

    /// <summary>The inputs of other instances that a rule can set.</summary>
    public static IReadOnlyList<string> DrivableInputs { get; } =
    [
        "halted", "frozen", "capMultiple", "borrowCapMultiple", "supplyCapMultiple", "reserveLoss", "sell", "buy",
        "liquidityFlow",
    ];

    /// <summary>The names and units of the parameters, in the order of their registers, without "every".</summary>
    public IReadOnlyList<(string Name, UnitInfo Unit)> Parameters { get; init; } = [];

    /// <summary>The register of the length of a step. It follows those of the parameters.</summary>
    public int StepRegister => Parameters.Count;

    /// <summary>The register of the signal.</summary>
    public int SignalRegister => StepRegister + 1;

    /// <summary>The number of registers.</summary>
    public int Registers { get; init; } = 2;

    /// <summary>The registers that hold the numbers in the formulas.</summary>
    public IReadOnlyList<(int Register, double Value)> Numbers { get; init; } = [];

    /// <summary>The instructions that depend only on parameters, and so run once.</summary>
    public ImmutableArray<RuleInstruction> Setup { get; init; } = [];

    /// <summary>The values under <c>start</c> and <c>step</c>.</summary>
    public ImmutableArray<RuleValue> Values { get; init; } = [];

    /// <summary>The outputs of other instances that the formulas use.</summary>
    public ImmutableArray<RuleLink> Reads { get; init; } = [];

    /// <summary>The inputs that <see cref="Drives"/> set, in the same order.</summary>
    public ImmutableArray<RuleLink> Driven { get; init; } = [];

    /// <summary>The largest possible loss in USD, or null if none is stated.</summary>
    public RuleFormula? Exposure { get; init; }

    public ImmutableArray<RuleFormula> Start { get; init; } = [];

    public ImmutableArray<RuleFormula> Step { get; init; } = [];

    public ImmutableArray<RuleFormula> Losses { get; init; } = [];

    public ImmutableArray<RuleFormula> Drives { get; init; } = [];

    /// <summary>All formulas in the order in which they are evaluated.</summary>
    public IEnumerable<RuleFormula> Formulas =>
        Start.Concat(Step).Concat(Losses).Concat(Drives).Prepend(Exposure).OfType<RuleFormula>();

    /// <summary>The number of names, numbers and operators, which measures the work of a step.</summary>
    public int Size { get; init; } = 1;

    /// <summary>The number of places at which the formulas draw a random number.</summary>
    public int Draws { get; init; }

    /// <summary>True if the formulas can make something happen by chance, as opposed to adding noise.</summary>
    public bool HasRandomEvents { get; init; }

    /// <summary>True if a formula uses the signal.</summary>
    public bool ReadsSignal { get; init; }

    /// <summary>Returns true if a port is one of <see cref="DrivableInputs"/>.</summary>
    public static bool CanDrive(PortInfo port) =>
        port is { Kind: LaneKind.StressInput or LaneKind.Inbox, Rows: 1 }
            && DrivableInputs.Contains(port.Name.Split('.')[0]);

    /// <summary>Returns the factor that converts a value from a unit to USD and seconds.</summary>
    public static double GetScale(UnitInfo unit) => unit == PerYear.Info ? 1 / Second.PerYear : 1;
}
