namespace ScenarioGrid.Models.Services.Parts;

/// <summary>
/// Division of a tick into equal steps, and of the client timeout into a ring of time slots of whole steps.
/// </summary>
/// <param name="Steps">Number of steps in the tick.</param>
/// <param name="StepSeconds">Length of a step.</param>
/// <param name="SlotSteps">Number of steps in a time slot.</param>
/// <param name="Slots">Number of time slots in the timeout. The ring has one more.</param>
/// <param name="FirstStep">Number of the tick's first step, if all steps since the start had this length.</param>
public readonly record struct QueueTiming(int Steps, double StepSeconds, double SlotSteps, int Slots, double FirstStep)
{
    /// <summary>Length of a time slot in seconds.</summary>
    public double SlotSeconds => SlotSteps * StepSeconds;

    /// <summary>Divides the tick with the given start and length.</summary>
    public static QueueTiming Create(double start, double seconds, int steps, double timeout)
    {
        var stepSeconds = seconds / steps;
        var slotSteps = Math.Max(Math.Ceiling(timeout / stepSeconds / RetryQueue.MaxSlots - 1e-9), 1);
        var slots = (int)Math.Clamp(Math.Round(timeout / stepSeconds / slotSteps), 1, RetryQueue.MaxSlots);
        return new(steps, stepSeconds, slotSteps, slots, Math.Floor(start / stepSeconds + 1e-3));
    }

    /// <summary>Returns the row of the time slot that lies a given number of slots after that of a step.</summary>
    public int GetSlot(double step, int after) => (int)((Math.Floor(step / SlotSteps) + after) % (Slots + 1));

    /// <summary>Returns the row of the time slot that lies a given number of slots before that of a step.</summary>
    public int GetEarlierSlot(double step, int before) => GetSlot(step, Slots + 1 - before);
}
