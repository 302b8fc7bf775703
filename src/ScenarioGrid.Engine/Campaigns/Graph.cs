using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>Searches in directed graphs, such as that of the instances and their slots.</summary>
internal static class Graph
{
    /// <summary>Returns some nodes, and all that can be reached from them. Each edge is followed once.</summary>
    /// <param name="starts">The first nodes.</param>
    /// <param name="getNext">Returns the nodes to which the edges of a node lead.</param>
    public static HashSet<T> Reach<T>(IEnumerable<T> starts, Func<T, IEnumerable<T>> getNext)
    {
        HashSet<T> reached = [.. starts];
        var pending = new Stack<T>(reached);
        while (pending.TryPop(out var node))
        {
            WorkBudget.Check();
            foreach (var next in getNext(node))
            {
                if (reached.Add(next))
                {
                    pending.Push(next);
                }
            }
        }

        return reached;
    }
}
