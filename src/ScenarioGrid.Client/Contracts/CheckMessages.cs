using System.Globalization;
using System.Numerics;
using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Client.Contracts;

/// <summary>A model whose reachable states are to be visited.</summary>
/// <param name="Text">The model file; at most 256 KiB.</param>
/// <param name="Constants">Constants that are otherwise than in the file: "n=7".</param>
/// <param name="StatesMost">States after which it gives up.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.CheckQuestion")]
[Immutable]
public sealed record CheckQuestion(
    [property: Id(0)] string Text, [property: Id(1)] string[] Constants, [property: Id(2)] long StatesMost)
{
    /// <summary>The same for the same question.</summary>
    public string Key => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(
        string.Join('\n', [.. Constants, StatesMost.ToString(CultureInfo.InvariantCulture), Text]))));

    /// <summary>The model.</summary>
    /// <exception cref="GridException">INVALID: it is none.</exception>
    public CheckModel Read()
    {
        var constants = new Dictionary<string, BigInteger>(StringComparer.Ordinal);
        foreach (var text in Constants)
        {
            var (name, value) = CheckConstants.Of(text)
                ?? throw new GridException("INVALID", $"'{text}' is no constant; write name=number");
            constants[name] = value;
        }

        try
        {
            var problems = new Problems();
            var bytes = Encoding.UTF8.GetBytes(Text);

            // A question covers one model. Ignoring the sweep would report a pass for values that were not checked.
            var sweep = CheckConstants.Sweep("model", bytes, problems);
            if (sweep.Select(axis => axis.Constant).Except(constants.Keys).FirstOrDefault() is { } swept)
            {
                throw new GridException(
                    "INVALID", $"the model sweeps {swept}; send one request for each value, with set={swept}=number");
            }

            return CheckFile.Read("model", bytes, constants, problems)
                ?? throw new GridException("INVALID", string.Join('\n', problems.Sorted()));
        }
        catch (Exception e) when (e is not (GridException or OutOfMemoryException))
        {
            throw new GridException("INVALID", $"the text is no model: {e.Message}");
        }
    }
}

/// <summary>How far a check is, or what it came to.</summary>
/// <param name="Distinct">States found.</param>
/// <param name="Generated">Steps taken, and the first state.</param>
/// <param name="Depth">Levels.</param>
/// <param name="Frontier">States of the last level.</param>
/// <param name="IsExhaustive">True when every reachable state was looked at; null while it runs.</param>
/// <param name="Bytes">Memory that the states took.</param>
/// <param name="Rules">What came of each rule.</param>
/// <param name="Seconds">How long it took.</param>
/// <param name="Verdict">pass, fail, not-tested or undecided; null while it runs.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.CheckStatus")]
[Immutable]
public sealed record CheckStatus(
    [property: Id(0)] long Distinct, [property: Id(1)] long Generated, [property: Id(2)] int Depth,
    [property: Id(3)] long Frontier, [property: Id(4)] bool? IsExhaustive, [property: Id(5)] long Bytes,
    [property: Id(6)] CheckedRule[] Rules, [property: Id(7)] double Seconds = 0,
    [property: Id(8)] RunStatus? Verdict = null)
{
    /// <summary>How far it is.</summary>
    public ExplorationProgress ToProgress() => new(Distinct, Generated, Depth, Frontier);

    public static CheckStatus Of(ExplorationProgress now) =>
        new(now.Distinct, now.Generated, now.Depth, now.Frontier, null, 0, []);

    public static CheckStatus Of(CheckOutcome outcome, TimeSpan time) => Of(outcome.Progress) with
    {
        Seconds = time.TotalSeconds,
        IsExhaustive = outcome.IsExhaustive, Bytes = outcome.Bytes,
        Verdict = outcome.Verdict,
        Rules = [.. outcome.Rules.Select(CheckedRule.From)],
    };

    /// <summary>What it came to, or null while it runs.</summary>
    public CheckOutcome? ToOutcome() => IsExhaustive is not { } isWhole ? null : new CheckOutcome(
        isWhole, ToProgress(), Bytes, [.. Rules.Select(rule => rule.ToOutcome())]);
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
            throw new GridException("CONFLICT", "the cluster has another version of the model checker; upgrade it");
        }

        var trace = Actions.Zip(States, (action, state) =>
            new TraceStep(action.Length == 0 ? null : action, UInt128.Parse(state, CultureInfo.InvariantCulture)));
        return new RuleOutcome(kind, Name, Text, Holds, [.. trace]) { NotTested = NotTested };
    }
}

/// <summary><see cref="Found"/> in a message.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.FoundMessage")]
public readonly record struct FoundMessage(
    [property: Id(0)] int Level, [property: Id(1)] ulong Low, [property: Id(2)] ulong High,
    [property: Id(3)] int Action);

/// <summary><see cref="LevelEnd"/> in a message.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.LevelEndMessage")]
public readonly record struct LevelEndMessage(
    [property: Id(0)] long Frontier, [property: Id(1)] long Distinct, [property: Id(2)] long Generated,
    [property: Id(3)] long Bytes, [property: Id(4)] Found?[] Firsts);

/// <summary>Lets the types of a check pass between silos.</summary>
[RegisterConverter]
public sealed class CheckConverter : IConverter<Found, FoundMessage>, IConverter<LevelEnd, LevelEndMessage>
{
    public Found ConvertFromSurrogate(in FoundMessage m) => new(m.Level, m.Low, m.High, m.Action);

    public FoundMessage ConvertToSurrogate(in Found f) => new(f.Level, f.Low, f.High, f.Action);

    public LevelEnd ConvertFromSurrogate(in LevelEndMessage m) =>
        new(m.Frontier, m.Distinct, m.Generated, m.Bytes, m.Firsts);

    public LevelEndMessage ConvertToSurrogate(in LevelEnd e) =>
        new(e.Frontier, e.Distinct, e.Generated, e.Bytes, e.Firsts);
}
