namespace ScenarioGrid.Kernel.Components;

/// <summary>Declares a mechanism that lowers losses by default, because a campaign states it by naming the kind.
/// </summary>
/// <remarks>Declare only what every system of the kind has. Any other safeguard or recovery is off by default.
/// </remarks>
/// <param name="description">A noun phrase, such as "the challenge of false claims".</param>
/// <param name="parameters">The parameters of the mechanism, named as in campaign files.</param>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class DefiningMechanismAttribute(string description, params string[] parameters) : Attribute
{
    /// <summary>The noun phrase that names the mechanism.</summary>
    public string Description { get; } = description;

    /// <summary>The names of the parameters whose defaults may lower a loss.</summary>
    public IReadOnlyList<string> Parameters { get; } = parameters;
}
