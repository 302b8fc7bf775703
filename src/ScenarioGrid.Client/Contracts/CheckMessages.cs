using System.Globalization;
using System.Numerics;
using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Client.Contracts;

/// <summary>A request to check a model by visiting all of its reachable states.</summary>
/// <param name="Text">The text of the model file, at most 256 KiB.</param>
/// <param name="Constants">Overrides for the constants in the file, such as "n=7".</param>
/// <param name="StatesMost">Maximum number of states to visit before the check stops.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.CheckQuestion")]
[Immutable]
public sealed record CheckRequest(
    [property: Id(0)] string Text, [property: Id(1)] string[] Constants, [property: Id(2)] long StatesMost)
{
    /// <summary>A SHA-256 hash of the request. Equal requests have equal keys.</summary>
    public string Key => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(
        string.Join('\n', [.. Constants, StatesMost.ToString(CultureInfo.InvariantCulture), Text]))));

    /// <summary>Parses the model and applies the constants.</summary>
    /// <exception cref="GridException">INVALID: the model or a constant cannot be parsed.</exception>
    public CheckModel ParseModel()
    {
        var constants = new Dictionary<string, BigInteger>(StringComparer.Ordinal);
        foreach (var text in Constants)
        {
            var (name, value) = CheckConstants.ParseOverride(text)
                ?? throw new GridException(
                    GridErrorCode.Invalid, $"'{text}' is not a valid constant; write name=number");
            constants[name] = value;
        }

        try
        {
            var diagnostics = new DiagnosticBag();
            var bytes = Encoding.UTF8.GetBytes(Text);

            // A request covers one model. Ignoring the sweep would report a pass for values that were not checked.
            var sweep = CheckConstants.ReadSweep("model", bytes, diagnostics);
            if (sweep.Select(axis => axis.Constant).Except(constants.Keys).FirstOrDefault() is { } swept)
            {
                throw new GridException(
                    GridErrorCode.Invalid,
                    $"the model sweeps {swept}; send one request for each value, with set={swept}=number");
            }

            return CheckFile.Read("model", bytes, constants, diagnostics)
                ?? throw new GridException(GridErrorCode.Invalid, string.Join('\n', diagnostics.Sorted()));
        }
        catch (Exception e) when (e is not (GridException or OutOfMemoryException))
        {
            throw new GridException(GridErrorCode.Invalid, $"the text is not a valid model: {e.Message}");
        }
    }
}

/// <summary>The progress of a running model check, or the result of a completed one.</summary>
/// <param name="Distinct">Number of distinct states found.</param>
/// <param name="Generated">Number of states generated: one for each transition, plus the initial state.</param>
/// <param name="Depth">Number of levels of the breadth-first search so far.</param>
/// <param name="Frontier">Number of states in the latest level.</param>
/// <param name="IsExhaustive">True if every reachable state was visited. Null while the check is running.</param>
/// <param name="Bytes">Memory used to store the states, in bytes.</param>
/// <param name="Rules">The result for each rule.</param>
/// <param name="Seconds">Duration of the check, in seconds.</param>
/// <param name="Verdict">pass, fail, not-tested or undecided. Null while the check is running.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.CheckStatus")]
[Immutable]
public sealed record CheckStatus(
    [property: Id(0)] long Distinct, [property: Id(1)] long Generated, [property: Id(2)] int Depth,
    [property: Id(3)] long Frontier, [property: Id(4)] bool? IsExhaustive, [property: Id(5)] long Bytes,
    [property: Id(6)] CheckedRule[] Rules, [property: Id(7)] double Seconds = 0,
    [property: Id(8)] RunStatus? Verdict = null)
{
    /// <summary>Returns the progress counters.</summary>
    public ExplorationProgress ToProgress() => new(Distinct, Generated, Depth, Frontier);

    public static CheckStatus From(ExplorationProgress progress) =>
        new(progress.Distinct, progress.Generated, progress.Depth, progress.Frontier, null, 0, []);

    public static CheckStatus From(CheckOutcome outcome, TimeSpan time) => From(outcome.Progress) with
    {
        Seconds = time.TotalSeconds,
        IsExhaustive = outcome.IsExhaustive, Bytes = outcome.Bytes,
        Verdict = outcome.Verdict,
        Rules = [.. outcome.Rules.Select(CheckedRule.From)],
    };

    /// <summary>Returns the result, or null while the check is running.</summary>
    public CheckOutcome? ToOutcome() => IsExhaustive is not { } isExhaustive ? null : new CheckOutcome(
        isExhaustive, ToProgress(), Bytes, [.. Rules.Select(rule => rule.ToOutcome())]);
}

/// <summary>The result for one property, or another finding of a check.</summary>
/// <param name="Name">The name of the property or action, or the kind of error.</param>
/// <param name="Text">The formula, or a description of the finding.</param>
/// <param name="Holds">True if the property is proved or the goal is reached, false for a failure, and null if it is
/// not proven or not tested.</param>
/// <param name="Actions">The actions of the trace to the deciding state. The first one is empty.</param>
/// <param name="States">The states of the trace, each packed into one decimal number.</param>
/// <param name="Kind">invariant, goal, deadlock, leadsTo, action, error or model.</param>
/// <param name="NotTested">The reason why the rule was not tested, or null.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.CheckedRule")]
[Immutable]
public sealed record CheckedRule(
    [property: Id(0)] string Name, [property: Id(1)] string Text, [property: Id(2)] bool? Holds,
    [property: Id(3)] string[] Actions, [property: Id(4)] string[] States,
    [property: Id(5)] string? Kind = null, [property: Id(6)] string? NotTested = null)
{
    /// <summary>Converts a result to its message form.</summary>
    public static CheckedRule From(RuleOutcome rule) => new(
        rule.Name,
        rule.Text,
        rule.Holds,
        [.. rule.Trace.Select(step => step.Action ?? "")],
        [.. rule.Trace.Select(step => step.State.ToString(CultureInfo.InvariantCulture))],
        rule.KindName,
        rule.NotTested);

    /// <summary>Converts the message back to a result.</summary>
    /// <exception cref="GridException">CONFLICT: the sender is a version that does not report the kind.</exception>
    public RuleOutcome ToOutcome()
    {
        if (!Enum.TryParse<RuleKind>(Kind, ignoreCase: true, out var kind))
        {
            throw new GridException(
                GridErrorCode.Conflict, "the cluster has another version of the model checker; upgrade it");
        }

        var trace = Actions.Zip(States, (action, state) =>
            new TraceStep(action.Length == 0 ? null : action, UInt128.Parse(state, CultureInfo.InvariantCulture)));
        return new RuleOutcome(kind, Name, Text, Holds, [.. trace]) { NotTested = NotTested };
    }
}

/// <summary>The serialisation surrogate for <see cref="FoundState"/>.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.FoundMessage")]
public readonly record struct FirstViolationMessage(
    [property: Id(0)] int Level, [property: Id(1)] ulong Low, [property: Id(2)] ulong High,
    [property: Id(3)] int Action);

/// <summary>The serialisation surrogate for <see cref="LevelSummary"/>.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.LevelEndMessage")]
public readonly record struct LevelEndMessage(
    [property: Id(0)] long Frontier, [property: Id(1)] long Distinct, [property: Id(2)] long Generated,
    [property: Id(3)] long Bytes, [property: Id(4)] FoundState?[] FirstViolations);

/// <summary>The converter between the model checker's types and the surrogates that are sent between silos.</summary>
[RegisterConverter]
public sealed class CheckConverter
    : IConverter<FoundState, FirstViolationMessage>, IConverter<LevelSummary, LevelEndMessage>
{
    public FoundState ConvertFromSurrogate(in FirstViolationMessage m) => new(m.Level, m.Low, m.High, m.Action);

    public FirstViolationMessage ConvertToSurrogate(in FoundState f) => new(f.Level, f.Low, f.High, f.Action);

    public LevelSummary ConvertFromSurrogate(in LevelEndMessage m) =>
        new(m.Frontier, m.Distinct, m.Generated, m.Bytes, m.FirstViolations);

    public LevelEndMessage ConvertToSurrogate(in LevelSummary e) =>
        new(e.Frontier, e.Distinct, e.Generated, e.Bytes, e.Firsts);
}
