namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>An attacker's access to funds in one tick, through stolen keys or a bug. The default is none.</summary>
/// <param name="HasAccess">Paths on which the attacker can withdraw.</param>
/// <param name="Acts">Paths on which it starts a theft if none is in progress.</param>
/// <param name="IsStaged">Paths on which a shock gave it access, so that no annual rate covers the theft.</param>
public readonly record struct Intrusion(Mask HasAccess, Mask Acts, Mask IsStaged)
{
    /// <summary>Seconds into the tick at which the attacker acts, or 0 where it does not.</summary>
    public Vec StartTime { get; init; }

    /// <summary>Paths on which the attacker owns the contracts, so that no limit or pause binds it.</summary>
    public Mask IsOwner { get; init; }

    /// <summary>Returns the access through either of two routes.</summary>
    public Intrusion Combine(in Intrusion other) =>
        new(HasAccess | other.HasAccess, Acts | other.Acts, IsStaged | other.IsStaged)
        {
            StartTime = Vec.Select(Acts & other.Acts, Vec.Min(StartTime, other.StartTime), StartTime + other.StartTime),
            IsOwner = IsOwner | other.IsOwner,
        };
}
