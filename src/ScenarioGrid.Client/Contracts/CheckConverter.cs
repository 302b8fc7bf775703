using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Client.Contracts;

/// <summary>
/// The serialisation surrogate for <see cref="FoundState"/>. <c>Low</c> and <c>High</c> are the two 64-bit halves of
/// the packed state, and <c>Level</c> is its depth in the breadth-first search. <c>Action</c> is the index of the
/// model's action that leads to the next state of a trace, or -1.
/// </summary>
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
    public FoundState ConvertFromSurrogate(in FirstViolationMessage surrogate) =>
        new(surrogate.Level, surrogate.Low, surrogate.High, surrogate.Action);

    public FirstViolationMessage ConvertToSurrogate(in FoundState value) =>
        new(value.Level, value.Low, value.High, value.Action);

    public LevelSummary ConvertFromSurrogate(in LevelEndMessage surrogate) =>
        new(surrogate.Frontier, surrogate.Distinct, surrogate.Generated, surrogate.Bytes, surrogate.FirstViolations);

    public LevelEndMessage ConvertToSurrogate(in LevelSummary value) =>
        new(value.Frontier, value.Distinct, value.Generated, value.Bytes, value.Firsts);
}
