using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Kernel.Components;

/// <summary>Declares the direction in which a parameter admits more risk.</summary>
/// <remarks>
/// A proposal that only tightens such terms can be adopted although a limit is still breached. Declare a direction only
/// if tightening cannot increase any party's loss. A parameter without the attribute has no direction.
/// </remarks>
/// <param name="looser">The direction that admits more risk.</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class RiskTermAttribute(Looser looser) : Attribute
{
    /// <summary>Declares a parameter that governs the amount of credit or leverage.</summary>
    /// <param name="looser">The direction that admits more risk.</param>
    /// <param name="bookTerm">The term of a book of positions to which the parameter corresponds.</param>
    public RiskTermAttribute(Looser looser, BookTerm bookTerm)
        : this(looser) => BookTerm = bookTerm;

    /// <summary>The direction that admits more risk.</summary>
    public Looser Looser { get; } = looser;

    /// <summary>The term of a book of positions to which the parameter corresponds, or null.</summary>
    public BookTerm? BookTerm { get; }

    /// <summary>
    /// True for a cap or rate limit, which has no effect until it is reached. A run tests a looser bound only if some
    /// case reaches it. On a choice among limiters, any change away from a limiter must affect a loss.
    /// </summary>
    public bool IsBound { get; init; }

    /// <summary>The property of the switch that makes users take up the term, such as by filling a cap.</summary>
    public string? UsedIf { get; init; }
}
