using Orleans.Serialization.Invocation;

namespace ScenarioGrid.Hosting.Local;

/// <summary>A call filter that discards the ticks of reminders. The reminders stay registered.</summary>
internal sealed class ReminderSuppressionFilter : IOutgoingGrainCallFilter
{
    public Task Invoke(IOutgoingGrainCallContext context)
    {
        if (context.InterfaceMethod.DeclaringType != typeof(IRemindable))
        {
            return context.Invoke();
        }

        context.Response = Response.Completed;
        return Task.CompletedTask;
    }
}
