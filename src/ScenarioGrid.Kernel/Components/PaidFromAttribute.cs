namespace ScenarioGrid.Kernel.Components;

/// <summary>Marks a port that stops changing when a buffer is empty, such as the draw on an insurance fund.</summary>
/// <remarks>
/// A limit on the port is not tested if the buffer is exhausted and no limit covers the remainder. See
/// <see cref="BorneByAttribute.CoveredBy"/>. Ports are named as in campaign files.
/// </remarks>
/// <param name="balance">The measure of what the buffer holds. It must be written in every tick.</param>
/// <param name="remainders">The measures of the losses that others bear. A kind need not have all of them.</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class PaidFromAttribute(string balance, params string[] remainders) : Attribute
{
    /// <summary>The measure of what the buffer holds.</summary>
    public string Balance { get; } = balance;

    /// <summary>The measures of the losses that others bear once the buffer is empty.</summary>
    public IReadOnlyList<string> Remainders { get; } = remainders;

    /// <summary>If the attribute is on a part that several kinds share, the lane of that part which it marks.</summary>
    public string? Port { get; init; }
}
