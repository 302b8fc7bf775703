using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Client.Contracts;

/// <summary>The serialisation surrogate for <see cref="FoundState"/>.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.FirstViolationMessage")]
internal readonly record struct FirstViolationMessage(
    [property: Id(0)] int Level, [property: Id(1)] ulong Low, [property: Id(2)] ulong High,
    [property: Id(3)] int Action);

/// <summary>The serialisation surrogate for <see cref="LevelSummary"/>.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.LevelEndMessage")]
internal readonly record struct LevelEndMessage(
    [property: Id(0)] long Frontier, [property: Id(1)] long Distinct, [property: Id(2)] long Generated,
    [property: Id(3)] long Bytes, [property: Id(4)] FoundState?[] FirstViolations);

/// <summary>The converter between the model checker's types and the surrogates that are sent between silos.</summary>
[RegisterConverter]
internal sealed class CheckConverter
    : IConverter<FoundState, FirstViolationMessage>, IConverter<LevelSummary, LevelEndMessage>
{
    public FoundState ConvertFromSurrogate(in FirstViolationMessage m) => new(m.Level, m.Low, m.High, m.Action);

    public FirstViolationMessage ConvertToSurrogate(in FoundState f) => new(f.Level, f.Low, f.High, f.Action);

    public LevelSummary ConvertFromSurrogate(in LevelEndMessage m) =>
        new(m.Frontier, m.Distinct, m.Generated, m.Bytes, m.FirstViolations);

    public LevelEndMessage ConvertToSurrogate(in LevelSummary e) =>
        new(e.Frontier, e.Distinct, e.Generated, e.Bytes, e.Firsts);
}
