using System.Collections.Immutable;
using System.Runtime.InteropServices;

namespace ScenarioGrid.Models.Rules;

/// <summary>A mechanism that the campaign file states as formulas, such as a stability module or a reserve.</summary>
/// <remarks>
/// <para>
/// Every key that is no section is a parameter, and can be swept. The section <c>start</c> gives the initial values.
/// The formulas under <c>step</c> then run in their order, once in every step. <c>measures</c> makes values available
/// to objectives and limits, as final, min, max or mean. <c>losses</c> are amounts between 0 and <c>exposure</c>, and
/// <c>drives</c> sets inputs of other instances.
/// </para>
/// <code>
/// operators   + - * /   &lt; &lt;= &gt; &gt;= = !=   and or not
/// functions   if min max clamp abs exp ln sqrt pow
/// random      uniform() normal() event(rate), under start and step
/// names       the parameters and values, dt, signal, and instance.output
/// </code>
/// <para>
/// A step runs in the tick in which it starts, after all other instances. They see what it drives in the next tick.
/// Powers of USD and of time are checked, and tokens count as numbers. A result that is not a number, or that is
/// outside its range, makes the configuration an error.
/// </para>
/// <para>
/// Limitations: a rule cannot set another kind's rate, par value or margin. Its orders are not funded, and it declares
/// no attack routes. See docs/how-to/write-a-rule.md.
/// </para>
/// <para>Source: the author of the campaign, who should name the source of the formulas in a comment.</para>
/// </remarks>
/// <example><code>
/// instances:
///   usdc: {kind: peg-market}
///   module: {kind: rule, every: 1h, cap: 5M USD, inflow: 1M USD/d,
///     exposure: cap,
///     start: {held: 0 USD},
///     step: {held: "min(held + inflow * dt, cap)"},
///     measures: {held: max},
///     losses: {shortfall: "held * max(1 - usdc.price / 1 USD, 0)"}}
/// </code></example>
[Component(WellKnownNames.Kinds.Rule, Family.Rules)]
[MainParameters(RuleProgram.Every)]
public sealed class Rule : Component
{
    private readonly RuleProgram _program;
    private readonly double _every;
    private readonly double[] _parameters;
    private readonly RuleFormula[] _formulas;
    private RuleMachine? _machine;

    public Rule(Parameters p)
    {
        _program = p.Program ?? new();
        _every = p.Every;
        _parameters = [.. p.Added.Values, _every];
        _formulas = [.. _program.Formulas];
        Inputs = CreateParts(_program.Reads, link => new RuleInput(link));
        Outputs = CreateParts(_program.Driven, link => new RuleOutput(link));
        States = CreateParts(_program.Values, value => new RuleState(value));
        Losses = CreateParts(_program.Losses, formula => new RuleLoss(formula));
        Measures = CreateParts(
            _program.Values.RemoveAll(value => value.Aggregation == Aggregation.None), value => new RuleMeasure(value));
    }

    public sealed record Parameters : IDataDependentParameters
    {
        /// <summary>Length of a step, which formulas read as dt. It must be stated, and is independent of the tick.
        /// </summary>
        [DisplayName("step")] [DelaysLosses]
        [Bounds(1, 31_536_000)] public Quantity<Second> Every { get; init; } = new(3600);

        /// <summary>The formulas.</summary>
        public RuleProgram? Program { get; init; }

        /// <summary>A parameter of the rule's formulas.</summary>
        public AddedParameters Added { get; init; } = AddedParameters.None;

        public void Adapt(ParameterChanges changes)
        {
            const double Largest = 1e15;
            var property = typeof(Parameters).GetProperty(nameof(Added))!;
            foreach (var (name, unit) in Program?.Parameters ?? [])
            {
                var low = unit == Second.Info ? 0 : -Largest;
                changes.Add(new(name, unit, low, Largest, IsInteger: false, Choices: null, Default: 0, property));
            }
        }
    }

    /// <summary>Sum of the severities of the shocks of the kind signal that are under way.</summary>
    [StartsLoss] public Lane<Number> Signal { get; } = Lane.StressInput<Number>(0);

    /// <summary>Sum of the severities of all signals that have begun, including those that have ended.</summary>
    public Lane<Number> SignalsBegun { get; } = Lane.StressInput<Number>(0);

    /// <summary>The value of signalsBegun in the previous tick.</summary>
    public Lane<Number> PreviousSignalsBegun { get; } = Lane.State<Number>();

    /// <summary>The signal in the previous tick.</summary>
    public Lane<Number> PreviousSignal { get; } = Lane.State<Number>();

    /// <summary>The lowest signal since the latest step, without the signals that began in the same tick.</summary>
    public Lane<Number> LowestSignal { get; } = Lane.State<Number>();

    /// <summary>Sum of the signals that began after the latest step, whether or not they have ended.</summary>
    public Lane<Number> NewSignals { get; } = Lane.State<Number>();

    /// <summary>Number of the first formula with an invalid result, counted from 1, or 0 if there was none.</summary>
    public Lane<Number> FaultyFormula { get; } = Lane.State<Number>();

    /// <summary>That result, or 0 if it was not finite.</summary>
    public Lane<Number> FaultyResult { get; } = Lane.State<Number>();

    public PartMap<RuleInput> Inputs { get; }

    public PartMap<RuleOutput> Outputs { get; }

    public PartMap<RuleState> States { get; }

    public PartMap<RuleMeasure> Measures { get; }

    public PartMap<RuleLoss> Losses { get; }

    private bool IsConnected => Inputs.Count + Outputs.Count > 0;

    private double Exposure => _program.Exposure is { } exposure ? _machine![exposure.Result][0][0] : 0;

    public override double? GetExposure(Lane? loss, double horizon) => Exposure;

    /// <summary>Formulas do not show when they have settled, so ticks stay short after a shock.</summary>
    public override double GetResponseTime(double blockSeconds) => IsConnected ? double.PositiveInfinity : 0;

    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds)
    {
        const string Reason = "the steps of a rule within one tick all read the same inputs";
        TickLimit[] accuracy = IsConnected ? [new(Math.Max(_every, blockSeconds), Reason)] : [];
        var steps = Math.Floor(RuleProgram.MaxWorkPerTick / _program.Size);
        var work = FormattableString.Invariant($"a tick can hold {steps:N0} steps of a rule of this size");
        return [.. accuracy, new(steps * _every, work) { IsRequired = true }];
    }

    public override IEnumerable<string> CheckStart() => Exposure is >= 0 and < double.PositiveInfinity
        ? []
        : [FormattableString.Invariant(
            $"the exposure is {Exposure:G6} USD, but must be a finite amount of at least 0")];

    public override ComponentFault? FindFault(int paths)
    {
        var numbers = FaultyFormula.Span[..Math.Clamp(paths, 0, FaultyFormula.Paths)];
        if (numbers.IndexOfAnyExcept(0.0) is not (>= 0 and var path))
        {
            return null;
        }

        var formula = _formulas[(int)numbers[path] - 1];
        FormattableString problem = FaultyResult.Span[path] switch
        {
            0 => $"is not a finite number; guard divisions, roots and logarithms with if(...)",
            var low when low < formula.Low => $"is {low:G6}, below {formula.Low}; use max(..., {formula.Low})",
            var loss when _program.Losses.Contains(formula) =>
                $"is {loss:N0} USD, above the exposure of {Exposure:N0} USD; raise the exposure, or bound the loss",
            var high => $"is {high:G6}, above {formula.High}; use min(..., {formula.High})",
        };
        var details = $"the formula '{formula.Text}' under {formula.Section} {FormattableString.Invariant(problem)}";
        return new ComponentFault(formula.Name, path, details);
    }

    public override void Start(in Tick tick)
    {
        var machine = Load(tick, isStart: true);
        FaultyFormula.Span.Clear();
        foreach (var value in _program.Values)
        {
            machine[value.Register].Clear();
        }

        Evaluate(_program.Start, tick, step: 0);
        ObserveMeasures(earlier: 0);
        Store();
    }

    public override void Step(in Tick tick)
    {
        Load(tick, isStart: false);
        for (var output = 0; output < Outputs.Count; output++)
        {
            Outputs[output].Sent.Span.Clear();
        }

        TrackSignal();
        var earlier = CountSteps(tick.Start);
        var last = Math.Max(CountSteps(tick.End), 1);
        earlier = tick.IsFirst ? 0 : Math.Max(earlier, 1);
        for (var step = earlier + 1; step <= last; step++)
        {
            PassSignal();
            Evaluate(_program.Step, tick, step);
            ObserveMeasures(step - earlier - 1);
            UpdateLosses(tick);
            Drive(tick, sendsOrders: true);
        }

        // Losses and settings also follow their inputs between steps.
        if (last == earlier)
        {
            ObserveMeasures(earlier: 0);
            UpdateLosses(tick);
        }

        Drive(tick, sendsOrders: false);
        Store();
    }

    private static PartMap<TPart> CreateParts<T, TPart>(ImmutableArray<T> items, Func<T, TPart> create)
        where TPart : Part
    {
        var byKey = items.Index().ToDictionary(item => $"{item.Index}", item => item.Item);
        return new PartMap<TPart>([.. byKey.Keys], key => create(byKey[key]));
    }

    /// <summary>Returns the number of steps that start before a time. The margin absorbs its rounding error.</summary>
    private long CountSteps(double seconds) => (long)Math.Ceiling(seconds / _every - 1e-6);

    private RuleMachine Load(in Tick tick, bool isStart)
    {
        var machine = _machine = _machine?.Vectors == tick.Vectors ? _machine : new(_program, _parameters, tick);
        for (var input = 0; input < Inputs.Count; input++)
        {
            Inputs[input].Load(machine, isStart);
        }

        GetVectors(Signal).CopyTo(machine[_program.SignalRegister]);
        for (var state = 0; state < States.Count; state++)
        {
            GetVectors(States[state].Latest).CopyTo(machine[_program.Values[state].Register]);
        }

        return machine;
    }

    /// <summary>Copies the values to the lanes, which are all that a checkpoint keeps.</summary>
    private void Store()
    {
        for (var state = 0; state < States.Count; state++)
        {
            _machine![_program.Values[state].Register].CopyTo(GetVectors(States[state].Latest));
        }
    }

    private static Span<Vec> GetVectors(Lane lane) => MemoryMarshal.Cast<double, Vec>(lane.Span);

    private void TrackSignal()
    {
        for (var i = 0; _program.ReadsSignal && i < Signal.Vectors; i++)
        {
            // The signal itself does not rise if one ends as another begins. Shocks of other kinds report no onset.
            var rise = Vec.Max(Signal[i] - PreviousSignal[i], 0);
            var begun = Vec.Max(SignalsBegun[i] - PreviousSignalsBegun[i], rise);
            NewSignals[i] += begun;
            LowestSignal[i] = Vec.Min(LowestSignal[i], Vec.Max(Signal[i] - begun, 0));
            PreviousSignalsBegun[i] = SignalsBegun[i];
            PreviousSignal[i] = Signal[i];
        }
    }

    /// <summary>Gives a step the present signal, plus each one that began and ended since the latest step.</summary>
    private void PassSignal()
    {
        var register = _machine![_program.SignalRegister];
        for (var i = 0; _program.ReadsSignal && i < register.Length; i++)
        {
            var ended = NewSignals[i] - (Signal[i] - LowestSignal[i]);
            register[i] = Signal[i] + Vec.Max(ended, 0);
            LowestSignal[i] = Signal[i];
            NewSignals[i] = 0;
        }
    }

    private void ObserveMeasures(long earlier)
    {
        for (var measure = 0; measure < Measures.Count; measure++)
        {
            Measures[measure].Observe(_machine!, earlier);
        }
    }

    private void UpdateLosses(in Tick tick)
    {
        for (var loss = 0; loss < Losses.Count; loss++)
        {
            Evaluate(_program.Losses[loss], Exposure, tick, step: 0);
            Losses[loss].Observe(_machine!);
        }
    }

    /// <summary>Adds the orders of a step to those of the tick, or else sets the inputs that last.</summary>
    private void Drive(in Tick tick, bool sendsOrders)
    {
        for (var output = 0; output < Outputs.Count; output++)
        {
            if (Outputs[output].IsOrder != sendsOrders)
            {
                continue;
            }

            var formula = _program.Drives[output];
            Evaluate(formula, formula.High, tick, step: 0);
            var values = _machine![formula.Target];
            for (var i = 0; i < values.Length; i++)
            {
                Outputs[output].Sent[i] += values[i];
            }
        }
    }

    private void Evaluate(ImmutableArray<RuleFormula> formulas, in Tick tick, long step)
    {
        foreach (var formula in formulas)
        {
            Evaluate(formula, formula.High, tick, step);
        }
    }

    /// <summary>Assigns the result of a formula. An invalid one is recorded, and reaches no other instance.</summary>
    private void Evaluate(RuleFormula formula, double high, in Tick tick, long step)
    {
        _machine!.Run(formula.Code, tick, step);
        var results = _machine[formula.Result];
        var target = _machine[formula.Target];
        Vec floor = formula.Low - formula.Tolerance;
        Vec ceiling = high + formula.Tolerance;
        for (var i = 0; i < results.Length; i++)
        {
            var result = results[i];
            var isValid = (result >= floor) & (result <= ceiling);
            if (!isValid.All)
            {
                RecordFault(formula, i, !isValid, result);
            }

            target[i] = Vec.Where(isValid, Vec.Clamp(result, formula.Low, high));
        }
    }

    private void RecordFault(RuleFormula formula, int i, Mask isInvalid, Vec result)
    {
        var isFirst = isInvalid & Vec.Equal(FaultyFormula[i], 0);
        FaultyFormula[i] = Vec.Select(isFirst, Array.IndexOf(_formulas, formula) + 1, FaultyFormula[i]);
        FaultyResult[i] = Vec.Select(isFirst, Vec.Where(Vec.Abs(result) <= double.MaxValue, result), FaultyResult[i]);
    }
}
